"""Execute a question: simulate, save, analyse and render.

The modules at this level are the interface of a question, which `question` describes.
"""
