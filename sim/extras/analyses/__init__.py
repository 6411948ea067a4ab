"""The optional analysis commands ("questions"), each in its own module or package.

A question package contains everything specific to its commands: options, computation, tables, figures and text.
Packages do not import each other, and the rest of Pactsim reaches them only through the command table in
`sim.common.schema.commands`. See `sim.pipeline.question` for how to write a question.
"""
