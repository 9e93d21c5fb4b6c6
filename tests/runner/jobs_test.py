"""The rules of jobs.cmake, in a project of two jobs."""

import pathlib
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
PROJECT = f"""cmake_minimum_required(VERSION 3.25)
project(jobs NONE)
enable_testing()
include([[{HERE}/jobs.cmake]])
background_job(in_the_background sleep 1)
job(in_the_foreground gate sleep 60)
"""


class Jobs(unittest.TestCase):
    def test_the_timeout_of_suites_does_not_end_a_background_job(self):
        """It may wait for a core for most of the gate."""
        with tempfile.TemporaryDirectory() as directory:
            pathlib.Path(directory, "CMakeLists.txt").write_text(PROJECT)
            options = {"cwd": directory, "capture_output": True, "text": True}
            subprocess.run(["cmake", "-G", "Ninja", "."], check=True, **options)
            output = subprocess.run(["ctest", "-C", "gate", "-j", "2", "--timeout", "0.3"], **options).stdout
        self.assertRegex(output, r"in_the_background \.+ +Passed")
        self.assertRegex(output, r"in_the_foreground \.+\*+Timeout")
