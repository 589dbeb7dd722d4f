/** The few functions of Windows that Node doesn't offer, called through koffi. */
import { createRequire } from 'node:module';
import type Koffi from 'koffi';
import { UserError } from '../user-error.ts';

/** Access rights, from winnt.h. */
export const Access = {
  terminate: 0x1,
  setQuota: 0x100,
  suspendResume: 0x800,
  query: 0x400,
  queryLimited: 0x1000,
  wait: 0x100000,
};
const THREAD_QUERY_LIMITED_INFORMATION = 0x800;
const THREAD_SUSPEND_COUNT = 35;
const TH32CS_SNAPPROCESS = 0x2;
const WAIT_OBJECT_0 = 0;
const JOB_EXTENDED_LIMITS = 9;
const JOB_OBJECT_LIMIT_BREAKAWAY_OK = 0x800;
const JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE = 0x2000;

/** An open process. */
export interface WindowsProcess {
  /** In units of 100 ns since 1601. */
  createdAt(): bigint;
  /** Waits up to this many ms for the process to end. */
  hasEnded(withinMs: number): boolean;
  isSuspended(): boolean;
  /** In bytes. */
  memory(): number;
  /** Each call needs its own `resume`. */
  suspend(): void;
  resume(): void;
  terminate(exitCode: number): void;
  /** Makes it and its later children end when this process does. @returns a function that undoes that */
  tie(): () => void;
}

/**
 * Opens a process for as long as `use` runs. Its pid can't be reused in the meantime.
 * @param access the sum of the rights that `use` needs
 * @returns undefined if there's no such process, or if it belongs to someone else
 */
export function withProcess<T>(
  pid: number,
  access: number,
  use: (found: WindowsProcess) => T,
): T | undefined {
  api ??= load();
  const call = api;
  const handle = call.OpenProcess(access, 0, pid);
  if (!handle) return undefined;
  try {
    return use({
      createdAt() {
        const created = new BigUint64Array(1);
        const other = new BigUint64Array(1);
        call.GetProcessTimes(handle, created, other, other, other);
        return created[0]!;
      },
      hasEnded: (withinMs) => call.WaitForSingleObject(handle, withinMs) === WAIT_OBJECT_0,
      isSuspended() {
        const thread = [null];
        const count = new Uint32Array(1);
        if (call.NtGetNextThread(handle, null, THREAD_QUERY_LIMITED_INFORMATION, 0, 0, thread) !== 0)
          return false;
        call.NtQueryInformationThread(thread[0], THREAD_SUSPEND_COUNT, count, count.byteLength, null);
        call.CloseHandle(thread[0]);
        return count[0]! > 0;
      },
      memory() {
        // PROCESS_MEMORY_COUNTERS, from psapi.h. Its third word is WorkingSetSize.
        const counters = new BigUint64Array(9);
        call.K32GetProcessMemoryInfo(handle, counters, counters.byteLength);
        return Number(counters[2]);
      },
      suspend: () => call.NtSuspendProcess(handle),
      resume: () => call.NtResumeProcess(handle),
      terminate: (exitCode) => call.TerminateProcess(handle, exitCode),
      tie() {
        const job = call.CreateJobObjectW(null, null);
        limitJob(job, JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE);
        call.AssignProcessToJobObject(job, handle);
        return () => {
          limitJob(job, JOB_OBJECT_LIMIT_BREAKAWAY_OK);
          call.CloseHandle(job);
        };
      },
    });
  } finally {
    call.CloseHandle(handle);
  }
}

function limitJob(job: unknown, flags: number): void {
  // JOBOBJECT_EXTENDED_LIMIT_INFORMATION, from winnt.h. Its fifth word is LimitFlags.
  const limits = new Uint32Array(36).with(4, flags);
  api!.SetInformationJobObject(job, JOB_EXTENDED_LIMITS, limits, limits.byteLength);
}

/** All processes of this machine. A parent might have ended, and its pid might belong to another process by now. */
export function listProcesses(): { pid: number; parent: number }[] {
  api ??= load();
  const snapshot = api.CreateToolhelp32Snapshot(TH32CS_SNAPPROCESS, 0);
  const entry = { size: api.entrySize, pid: 0, parent: 0 };
  const all = [];
  for (let more = api.Process32FirstW(snapshot, entry); more; more = api.Process32NextW(snapshot, entry)) {
    all.push({ pid: entry.pid, parent: entry.parent });
  }
  api.CloseHandle(snapshot);
  return all;
}

let api: ReturnType<typeof load> | undefined;

function load() {
  const koffi = loadKoffi();
  const kernel = koffi.load('kernel32.dll');
  const native = koffi.load('ntdll.dll');
  // PROCESSENTRY32W, from tlhelp32.h.
  const entry = koffi.struct({
    size: 'uint32',
    usage: 'uint32',
    pid: 'uint32',
    heap: 'uintptr',
    module: 'uint32',
    threads: 'uint32',
    parent: 'uint32',
    priority: 'int32',
    flags: 'uint32',
    file: koffi.array('char16', 260),
  });
  const listing = ['void *', koffi.inout(koffi.pointer(entry))];
  return {
    entrySize: koffi.sizeof(entry),
    CreateToolhelp32Snapshot: kernel.func('void *CreateToolhelp32Snapshot(uint32, uint32)'),
    Process32FirstW: kernel.func('Process32FirstW', 'int', listing),
    Process32NextW: kernel.func('Process32NextW', 'int', listing),
    OpenProcess: kernel.func('void *OpenProcess(uint32, int, uint32)'),
    CloseHandle: kernel.func('int CloseHandle(void *)'),
    GetProcessTimes: kernel.func('int GetProcessTimes(void *, void *, void *, void *, void *)'),
    K32GetProcessMemoryInfo: kernel.func('int K32GetProcessMemoryInfo(void *, void *, uint32)'),
    WaitForSingleObject: kernel.func('uint32 WaitForSingleObject(void *, uint32)'),
    TerminateProcess: kernel.func('int TerminateProcess(void *, uint32)'),
    CreateJobObjectW: kernel.func('void *CreateJobObjectW(void *, void *)'),
    SetInformationJobObject: kernel.func('int SetInformationJobObject(void *, int, void *, uint32)'),
    AssignProcessToJobObject: kernel.func('int AssignProcessToJobObject(void *, void *)'),
    NtSuspendProcess: native.func('int NtSuspendProcess(void *)'),
    NtResumeProcess: native.func('int NtResumeProcess(void *)'),
    NtGetNextThread: native.func(
      'int NtGetNextThread(void *, void *, uint32, uint32, uint32, _Out_ void **)',
    ),
    NtQueryInformationThread: native.func(
      'int NtQueryInformationThread(void *, int, void *, uint32, void *)',
    ),
  };
}

function loadKoffi(): typeof Koffi {
  try {
    return createRequire(import.meta.url)('koffi');
  } catch (error) {
    throw new UserError("dsc can't control local processes on this machine.", {
      code: 'no-process-control',
      why: `On Windows, it needs the koffi package, which didn't load: ${(error as Error).message.split('\n')[0]}`,
      fix: 'Install dsc again, with its optional packages. If a security policy blocks koffi, use Docker or WSL.',
      cause: error,
    });
  }
}
