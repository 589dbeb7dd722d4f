import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { pythonEnvironment } from '../../../../../src/machine/python.ts';
import { isLinux } from '../../../../../src/machine/system.ts';

/** A Mac's RLIMIT_DATA counts all addresses, as RLIMIT_AS does here, and its processes reserve a lot of them. */
const LIKE_A_MAC = `
import ctypes, mmap, os, resource, sys, time, types
from simulation.watchdog import Watchdog

def proc_pidinfo(pid, flavor, _, info, size):
    assert (flavor, size) == (4, 96)
    info[0] = int(open(f"/proc/{pid}/statm").read().split()[0]) * mmap.PAGESIZE

system = types.SimpleNamespace(getpid=os.getpid, proc_pidinfo=proc_pidinfo)
ctypes.CDLL = lambda _: system
os.getpid = lambda: 0
resource.RLIMIT_DATA = resource.RLIMIT_AS
sys.platform = "darwin"
reserve = lambda mb: mmap.mmap(-1, mb * 2**20, prot=0)

kept = [reserve(4000)]
watchdog = Watchdog(types.SimpleNamespace(is_listening=True, turns=0), sys.stdout, print, print)
watchdog.start()
for _ in range(3):
    kept.append(reserve(300))
    watchdog._look(0, None)
try:
    bytearray(600 * 2**20)
except MemoryError:
    print("refused")
watchdog.stop()
`;

test.runIf(isLinux)(
  "on a Mac, one call can't take 600 MB, but addresses that are reserved little by little don't count",
  { tags: 'python' },
  async () => {
    const python = await pythonEnvironment(() => {});
    const { stdout } = await execa(python, ['-B', '-c', LIKE_A_MAC], { cwd: packagePath('python') });
    expect(stdout).toBe('refused');
  },
);
