"""Optional features: further analyses, reports, the web page and the classroom game.

The rest of Pactsim never imports this package. It reaches a feature only by name, through the command table in
`sim.common.schema.commands`, and only when the user asks for it.
"""
