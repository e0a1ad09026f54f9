#!/usr/bin/env python3
"""packaging/cmake/jobs.cmake on made-up computers, and what lack_of_memory.cmake makes of a build's output."""

import shutil
import unittest

from stand_ins import ROOT, Computer

CMAKE = shutil.which("cmake") or "cmake"
GB = 2**30


class Jobs(Computer):
    def write(self, name: str, text: object) -> None:
        (self.home / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home / name).write_text(f"{text}\n", encoding="utf-8")

    def have(self, threads: int, gigabytes: float) -> None:
        self.stand_in(self.bin / "nproc", f'echo "${{OMP_NUM_THREADS-{threads}}}"')
        self.write("proc/meminfo", f"MemTotal:   {int(gigabytes * GB) // 1024} kB\nMemFree: 1 kB")

    def jobs(self, kinds: tuple[str, ...] = ("build", "test")) -> tuple[int, ...]:
        numbers = []
        for kind in kinds:
            self.assertEqual(self.call(CMAKE, f"-DKIND={kind}", f"-DSYSTEM_ROOT={self.home}", "-P",
                                       str(ROOT / "packaging/cmake/jobs.cmake")), 0, self.said)
            numbers.append(int(self.out))
        return tuple(numbers)

    def test_the_scarcer_of_memory_and_processors_decides(self) -> None:
        self.environment["OMP_NUM_THREADS"] = "1"
        for threads, gigabytes, jobs in ((16, 3.7, (2, 3)), (16, 4, (2, 3)), (16, 8, (4, 6)), (2, 24, (2, 3)),
                                         (16, 64, (16, 17)), (4, 1, (1, 1))):
            self.have(threads, gigabytes)
            self.assertEqual(self.jobs(), jobs, (threads, gigabytes))

    def test_large_units_get_more_room(self) -> None:
        for gigabytes, jobs in ((4, 1), (7.6, 2), (8, 2), (16, 4)):
            self.have(16, gigabytes)
            self.assertEqual(self.jobs(("large_build",)), (jobs,), gigabytes)

    def test_the_limits_of_a_cgroup_and_its_parents_hold(self) -> None:
        self.have(32, 256)
        self.write("proc/self/cgroup", "0::/jobs/mine")
        self.write("sys/fs/cgroup/jobs/mine/memory.max", "max")
        self.write("sys/fs/cgroup/jobs/mine/cpu.max", "max 100000")
        self.assertEqual(self.jobs(), (32, 33))
        self.write("sys/fs/cgroup/jobs/cpu.max", "550000 100000")
        self.assertEqual(self.jobs(), (6, 7))
        self.write("sys/fs/cgroup/jobs/mine/memory.high", 8 * GB)
        self.assertEqual(self.jobs(), (4, 6))
        self.write("sys/fs/cgroup/memory.max", 4 * GB)
        self.assertEqual(self.jobs(), (2, 3))

    def test_a_container_with_the_first_version_of_cgroups_sees_its_own_as_the_root(self) -> None:
        self.have(32, 256)
        self.write("proc/self/cgroup", "5:cpuset:/\n4:memory:/docker/1f\n3:cpu,cpuacct:/docker/1f\n0::/")
        self.write("sys/fs/cgroup/memory/memory.limit_in_bytes", 9223372036854771712)
        self.write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", -1)
        self.write("sys/fs/cgroup/cpu/cpu.cfs_period_us", 100000)
        self.assertEqual(self.jobs(), (32, 33))
        self.write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", 300000)
        self.assertEqual(self.jobs(), (3, 4))
        self.write("sys/fs/cgroup/memory/memory.limit_in_bytes", 4 * GB)
        self.assertEqual(self.jobs(), (2, 3))

    def test_the_users_own_numbers_win(self) -> None:
        self.have(16, 4)
        self.environment |= {"CMAKE_BUILD_PARALLEL_LEVEL": "12", "CTEST_PARALLEL_LEVEL": "1"}
        self.assertEqual(self.jobs(), (12, 1))


class LackOfMemory(Computer):
    def test_only_a_compiler_that_was_killed_or_got_no_memory_is_named(self) -> None:
        for line, is_named in (("c++: fatal error: Killed signal terminated program cc1plus", True),
                               ("clang: error: unable to execute command: Killed: 9", True),
                               ("FAILED: unit.o\nclang++ -c unit.cxx\nKilled", True),
                               ("collect2: fatal error: ld terminated with signal 9 [Killed]", True),
                               ("cc1plus.exe: out of memory allocating 65536 bytes", True),
                               ("unit.cxx: fatal error C1060: compiler is out of heap space", True),
                               ("raft.cpp:3:1: error: 'Killed' does not name a type", False)):
            (self.home / "log").write_text(line + "\n", encoding="utf-8")
            self.assertEqual(self.call(CMAKE, "-DLOG=log", "-P", str(ROOT / "packaging/cmake/lack_of_memory.cmake")), 0)
            self.assertEqual("ran out of memory" in self.said, is_named, line)


if __name__ == "__main__":
    unittest.main()
