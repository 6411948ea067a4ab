"""Measure how quickly the explorer and the dashboard respond in a browser.

This needs Chromium. The Python runtime is taken from the folder `PACTSIM_RUNTIME`, or else downloaded with npm and pip.
All files are served locally, so the times include no downloads.
"""

from __future__ import annotations

import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import psutil
from commands import PACTSIM, format_table
from playwright.sync_api import Browser, Page, sync_playwright

import sim

TIME_NEXT_RELEASE = """() => {
  const nextMutation = () => new Promise((resolve) => {
    const observer = new MutationObserver(() => resolve(observer.disconnect()));
    observer.observe(document, { subtree: true, childList: true, attributeFilter: ["class"] });
  });
  const secondsUntilNo = async (selector, { timeStamp }) => {
    await new Promise((resolve) => setTimeout(resolve)); // The slider's change event follows its release.
    while (document.querySelector(selector)) await nextMutation();
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))); // Include layout and painting.
    return (performance.now() - timeStamp) / 1000;
  };
  const released = new Promise((resolve) => addEventListener("pointerup", resolve, { once: true, capture: true }));
  window.timing = {
    preview: released.then((event) => secondsUntilNo(".asking, #comparison:empty", event)),
    headline: released.then((event) => secondsUntilNo(".asking, .provisional", event)),
    refined: released.then((event) => secondsUntilNo(".asking, .refining", event)),
  };
}"""
"""JavaScript that measures the seconds from releasing a slider to its preview, its headline and its whole result."""

SLIDERS = {"tariffs": "#slider-tariff", "trust": "#slider-hub_trust"}

DRAG_ENDS = (0.8, 0.15, 0.65, 0.3, 0.95)
"""Where the drags end, as fractions of the track. No end is repeated, so no answer is cached."""

DRAG_STEPS = 8


class QuietFileHandler(SimpleHTTPRequestHandler):
    """Serves a folder without an access log."""

    def log_message(self, *args: Any) -> None:
        """Print nothing."""


def list_renderers() -> list[psutil.Process]:
    """Return Chromium's renderer processes, which also run the page's worker."""
    children = psutil.Process().children(recursive=True)
    return [process for process in children if "--type=renderer" in " ".join(process.cmdline())]


def measure_renderer_memory() -> float:
    """Return the private memory of Chromium's renderer processes, in megabytes."""
    return sum(process.memory_full_info().uss for process in list_renderers()) / 1e6


def measure_drag(page: Page, slider: str, end: float) -> float:
    """Drag a slider to a fraction of its track, and return the seconds from its release to the preview."""
    box = page.locator(slider).bounding_box()
    assert box is not None
    start = page.locator(slider).evaluate("({ value, min, max }) => (value - min) / (max - min)")
    y = box["y"] + box["height"] / 2
    page.evaluate(TIME_NEXT_RELEASE)
    page.mouse.move(box["x"] + 1 + start * (box["width"] - 2), y)
    page.mouse.down()
    page.mouse.move(box["x"] + end * box["width"], y, steps=DRAG_STEPS)
    page.mouse.up()
    return float(page.evaluate("timing.preview"))


def measure_previews(page: Page, drags: int) -> dict[str, str]:
    """Drag each slider, and return the table's cells by row. Each drag interrupts a refinement."""
    page.evaluate("scrollTo(0, 0)")
    cells = {"First preview, including the start of the model, s": f"{measure_drag(page, '#slider-tariff', 0.5):.1f}"}
    for name, slider in SLIDERS.items():
        seconds = [measure_drag(page, slider, end) for end in DRAG_ENDS[:drags]]
        cells[f"Preview after a change of {name}, s"] = f"{statistics.median(seconds):.2f}"
    cells["Final headline, s"] = f"{page.evaluate('timing.headline'):.1f}"
    cells["Refined result, s"] = f"{page.evaluate('timing.refined'):.1f}"
    return cells


def open_page(browser: Browser, url: str) -> tuple[Page, dict[str, str]]:
    """Open an explorer, and return it with the table's cell for its loading time."""
    page = browser.new_page(viewport={"width": 1280, "height": 800})
    page.goto(url)
    page.wait_for_function("document.documentElement.dataset.ready")
    milliseconds = float(page.evaluate("document.documentElement.dataset.ready"))
    return page, {"Page load, s": f"{milliseconds / 1000:.1f}"}


def measure_explorer(browser: Browser, url: str, drags: int) -> dict[str, str]:
    """Return the table's cells for a page that runs the model in Pyodide."""
    page, cells = open_page(browser, url)
    memory_before = measure_renderer_memory()
    cells |= measure_previews(page, drags)
    cells["Browser memory for the model, MB"] = f"{measure_renderer_memory() - memory_before:.0f}"
    page.close()
    return cells


def measure_dashboard(browser: Browser, drags: int) -> dict[str, str]:
    """Return the table's cells for `pactsim dashboard`."""
    with subprocess.Popen([*PACTSIM, "dashboard", "--no-browser"], stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout is not None
            page, cells = open_page(browser, process.stdout.readline().split()[0])
            cells |= measure_previews(page, drags)
            page.close()
        finally:
            process.terminate()
    return cells


@contextmanager
def serve_folder(folder: Path) -> Iterator[str]:
    """Serve a folder and the Python runtime on this machine, and yield the URL."""
    if "PACTSIM_RUNTIME" in os.environ:
        shutil.copytree(os.environ["PACTSIM_RUNTIME"], folder / "runtime")
    else:
        script = Path(__file__).parents[1] / "support" / "runtime_folder.py"
        subprocess.run([sys.executable, str(script), str(folder / "runtime")], check=True)
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietFileHandler, directory=str(folder))) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def measure_page(runs: int, drags: int) -> str:
    """Measure a written page with some runs, and the dashboard, and format the results with their method."""
    with tempfile.TemporaryDirectory() as folder, serve_folder(Path(folder)) as url, sync_playwright() as playwright:
        study = sim.compare("status_quo", "asian_nato", replicates=runs, progress=False)
        file = sim.explore(study, Path(folder) / "page.html", runtime="runtime/", progress=False)
        kilobytes = file.stat().st_size / 1000

        browser = playwright.chromium.launch(
            executable_path=shutil.which("chromium"), args=["--no-sandbox", "--disable-gpu"]
        )
        explorer = measure_explorer(browser, url + file.name, drags)
        dashboard = measure_dashboard(browser, drags)
        browser.close()

    rows = [(label, cell, dashboard.get(label, "")) for label, cell in explorer.items()]
    return f"""\
## The interactive page

Wall-clock times in Chromium, from the release of a slider. The written page has {runs:,} runs and {kilobytes:,.0f} kB, and its Python runtime was served
locally. A preview is the median of {drags} quick drags, each begun while the last result was being refined.

{format_table(("", "Written page", "`pactsim dashboard`"), rows)}
"""  # noqa: E501
