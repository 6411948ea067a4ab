/** The files of the Python runtime for browsers. runtime.py parses both constants, so they must remain valid JSON. */

/**
 * The folders that publish the files, in the order in which they are tried.
 * @type {Record<string, string[]>}
 */
// prettier-ignore
export const RUNTIME_SOURCES = {
  "pyodide": ["https://cdn.jsdelivr.net/pyodide/v314.0.8/full/", "https://unpkg.com/pyodide@314.0.8/"],
  "pypi": ["https://files.pythonhosted.org/packages/", "https://pypi.tuna.tsinghua.edu.cn/packages/"]
};

/**
 * Each file's path within the folders of its source, its size and its checksum.
 * @type {{source: string, path: string, bytes: number, sha256: string}[]}
 */
// prettier-ignore
export const RUNTIME_FILES = [
  {
    "source": "pyodide",
    "path": "pyodide.mjs",
    "bytes": 17758,
    "sha256": "1bb8cc14f9405aaa7cd4e00c12edd0a8539de9cc026618d6ee5a9663f367dc70"
  },
  {
    "source": "pyodide",
    "path": "pyodide.asm.mjs",
    "bytes": 1250259,
    "sha256": "22514b8be6980e28a02c8b1d6387ce8dfe666fc4edf8d547cff5dce29ff4d972"
  },
  {
    "source": "pyodide",
    "path": "pyodide.asm.wasm",
    "bytes": 9597892,
    "sha256": "e14d49ceca9b4a0e274ea918f3a898de2d3880b6e5573a6cfe1a2267ecc70329"
  },
  {
    "source": "pyodide",
    "path": "python_stdlib.zip",
    "bytes": 2545550,
    "sha256": "2bd3394a145bfbbe5bbc9d9d6ab9136abbb986c6fef6c142b3a2962227aa5c28"
  },
  {
    "source": "pypi",
    "path": "03/bb/0b255999cbec85fd50dbfcbc231f2a4c2ad074e5684621e172ecb3740c42/numpy-2.6.0-cp314-cp314-pyemscripten_2026_0_wasm32.whl",
    "bytes": 5494273,
    "sha256": "25d2d483a1f15de63ea4a840f2ba0995bcf6e752a51394d67d3460632022a7fc"
  },
  {
    "source": "pypi",
    "path": "83/47/375ab34f3907a0f40cebe2c3cea3e2c25dcf58e0f591991b85604b7258fc/pydantic_core-2.50.5-cp314-cp314-pyemscripten_2026_0_wasm32.whl",
    "bytes": 1496394,
    "sha256": "b2910ec0fa5aeb9bef70156f2b79f4783978fdcfaa7b2f1b5d1814458d2e79a1"
  },
  {
    "source": "pypi",
    "path": "8a/8c/824a686c4ba815ddb0722f9e66272088bccd4e1ae1d2f7015375e4a4fc7f/pydantic-2.14.4-py3-none-any.whl",
    "bytes": 494865,
    "sha256": "653a2ad9f6d8858529c77c72717d0ea991d6c6837fe683246b2f4b2bbfc3fadc"
  },
  {
    "source": "pypi",
    "path": "99/91/8acff4f5e50511b911bbccb72b8628a49c68ce14148cd9f6431094859a90/annotated_types-0.8.0-py3-none-any.whl",
    "bytes": 13427,
    "sha256": "f072f4d804ea359e4eaf198b1af7a8b0943881a87f31bb764f8bf219bb9419e0"
  },
  {
    "source": "pypi",
    "path": "49/d3/b8441a820a491ddfc024b0b0cf0393375b75ea13866d9c66727e54c2fc80/typing_extensions-4.16.0-py3-none-any.whl",
    "bytes": 45571,
    "sha256": "481caa481374e813c1b176ada14e97f1f67a4539ce9cfeb3f350d78d6370c2e8"
  },
  {
    "source": "pypi",
    "path": "de/0c/ea2544850a7c135e15033a5c7a8e7211136184b7ae63e2239d557c2b3019/typing_inspection-0.4.5-py3-none-any.whl",
    "bytes": 14874,
    "sha256": "bc210535442b39e1bf2805e0c7a17dfd6a4ace760c84c7f7d16245d23a6b1c39"
  }
];
