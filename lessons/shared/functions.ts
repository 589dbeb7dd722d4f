/**
 * What a function's description is written with: dsc's test cases and results, with the types of our solution.
 * `src/verify/functions/` says what each field means. A builder returns plain data, but has the type of the value that
 * the data becomes in a running test case. That's why this file has casts, and the descriptions need none.
 */

import type { Arbitrary } from 'fast-check';
import type { Hint, Rules, UntypedCase, UntypedCheck, Violation } from '../../src/verify/authoring.ts';
import * as dsc from '../../src/verify/authoring.ts';
import type {
  ArgumentsOf,
  Created,
  ErrorClass,
  Export,
  Fakes,
  Field,
  Files,
  Given,
  KeyOf,
  Objects,
  Product,
  Records,
  Sample,
  Samples,
  Window,
} from './solution.ts';

type Targets = Files & Objects;

/** Reading a property counts as a call without arguments. */
type AsFunction<Member> = [Member] extends [(...args: never) => unknown] ? Member : () => Member;
type Args<F> = F extends (...args: infer A) => unknown ? A : never;
type Result<F> = F extends (...args: never) => infer R ? Awaited<R> : never;

/** Turns `A | B` into `A & B`. */
type AllOf<Union> = (Union extends unknown ? (each: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;

/** A call of one function or method: `CallOf<'broker', 'lease'>`. */
export interface CallOf<Of extends keyof Targets, Name extends keyof Targets[Of]>
  extends Omit<UntypedCase.Call, 'name'> {
  of: Of;
  name: Name;
  args: Args<AsFunction<Targets[Of][Name]>>;
  /** What has to be true of this call. It's tried after the function's `rules`. */
  rule?(ended: EndOf<{ of: Of; name: Name }>, yours: CaseResults): Violation | false | undefined;
}

/** Any call that our solution allows, or only some: `Call<'rooms', 'join' | 'leave'>`. */
export type Call<
  Of extends keyof Targets = keyof Targets,
  Name extends KeyOf<Targets[Of]> = KeyOf<Targets[Of]>,
> = Of extends unknown ? (Name extends keyof Targets[Of] ? CallOf<Of, Name> : never) : never;

export interface TestCase extends Omit<UntypedCase.TestCase, 'given' | 'calls'> {
  given?: Partial<Given>;
  calls: Call[];
}

/** A test case with a single call. */
export interface OneCall<Of extends keyof Targets, Name extends keyof Targets[Of]> extends TestCase {
  call: CallOf<Of, Name>;
}

/** Makes a call the only one of a test case. It can't have any extra fields. */
export const oneCall = <C extends Call>(
  call: C & Record<Exclude<keyof C, keyof Call>, never>,
): { call: C; calls: C[] } => ({ call, calls: [call] });

/** A value as it is in the results. */
export type Plain<T> = T extends Objects[Window]
  ? Window
  : T extends ReadonlyMap<string, infer Value>
    ? Record<string, Plain<Value>>
    : T extends ReadonlySet<infer Item>
      ? Plain<Item>[]
      : T extends object
        ? { [Key in keyof T]: Plain<T[Key]> }
        : T;

type ErrorName = ErrorClass extends `${string}#${infer Name}` ? Name : never;

/** The codes that checks ask about. In our solution, a code can be any string. */
type ErrorCode = 'id_conflict' | 'internal' | 'lease_lost' | 'room_unavailable';

interface Threw
  extends Partial<Pick<Created<'shared/http-error#HttpError'>, 'status'>>,
    Partial<Pick<Created<'messaging/retry#DeadlinePassed'>, 'attempts'>> {
  error: string;
  message: string;
  code?: ErrorCode;
}

/**
 * How a call ended, with the fields of all kinds, so that a rule can read the one that it expects. Wrong code can break
 * these types. If a rule throws because of that, dsc compares the raw results.
 */
export interface Ended<Returned = unknown, Arguments = unknown[]>
  extends Pick<UntypedCase.Ended, 'kind'>,
    Pick<UntypedCase.Thrown, 'errorClasses'> {
  /** Ms since the test case began. Absent if it's still `running`. */
  at?: number;
  returned?: Returned;
  threw?: Threw;
  args: Arguments;
}

type EndOfFunction<F> = Ended<Plain<Result<F>>, Plain<Args<F>>>;

/** How a call like `C` ended. */
export type EndOf<C> = C extends { of: infer Of extends keyof Targets; name: infer Name }
  ? EndOfFunction<AsFunction<Targets[Of][Name & keyof Targets[Of]]>>
  : never;

interface FakeCallWith<Name, Arguments> extends Omit<UntypedCase.FakeCall, 'name' | 'args'> {
  name: Name;
  args: Plain<Arguments>;
}

/** A call of any fake, or of those with these names. */
export type FakeCall<Name extends keyof Fakes = keyof Fakes> = Name extends unknown
  ? FakeCallWith<Name, Args<Fakes[Name]>>
  : never;

export interface CaseResults {
  calls: Ended[];
  fakes: FakeCall[];
  of<C extends Call>(call: C): EndOf<C> & { index: number };
  callsOf<Name extends keyof Fakes>(fake: Name): FakeCall<Name>[];
  /** For a name that several systems use: `callsOf<[JournalRecord]>('append')`. */
  callsOf<Arguments extends Args<Fakes['append' | 'send']>>(
    fake: 'append' | 'send',
  ): FakeCallWith<'append' | 'send', Arguments>[];
}

export interface CallResult<Returned = unknown> {
  returned?: Returned | undefined;
  threw?: Partial<Threw> | undefined;
  ended?: false;
}

/** What a call returned or threw, in the form that's compared. */
export const resultOf = dsc.untypedResultOf as <E extends Ended>(
  ended: E,
) => CallResult<Exclude<E['returned'], undefined>>;

/** The `resultOf` each call. */
export const resultsOf = ({ calls }: CaseResults): CallResult[] => calls.map(resultOf);

/** A test case's data in the form that it has in the results, so that the two can be compared. */
export const plain = dsc.untypedPlain as <T>(value: T) => Plain<T>;

/** Whether a call threw an error of this class, or of a subclass. */
export const hasThrown = ({ errorClasses = [] }: Ended, name: ErrorName): boolean =>
  errorClasses.includes(name);

/** The view of a function whose results are all that counts. */
export interface CallsView {
  calls: CallResult[];
}

/** The keys that lead to a difference. A broker's view has one for each task. */
export type Path = readonly (Field | `task "${string}"`)[];

/** Chooses the hint for the first difference between two views. */
export type HintFor<Case extends TestCase = TestCase, View = CallsView> = (
  yours: CaseResults,
  ours: CaseResults,
  testCase: Case,
  difference: {
    part: KeyOf<View> | undefined;
    call: Case['calls'][number] | undefined;
    field: Field | undefined;
    path: Path;
  },
) => Hint | undefined;

/** Hints by the field that differs. */
export type HintsByField = Partial<Record<Field, Hint>>;

/** A file, and one of its functions or a method of one of its classes. */
type Subject = {
  [File in keyof Files]: { file: File; id: keyof Files[File] | MethodIn<Files[File][keyof Files[File]]> };
}[keyof Files];

type MethodIn<Exports> = KeyOf<Product<Exclude<Exports, (...args: never) => unknown>>>;

interface Typed<Case extends TestCase, View> {
  testCases: Arbitrary<Case>;
  largest?: Case;
  partsOfLargest?: () => Case[];
  records?: readonly (readonly Field[])[];
  rules?: Rules<[CaseResults, Case]>;
  view?: (results: CaseResults, testCase: Case) => View;
  hintFor?: HintFor<Case, View>;
  facts?: (testCase: Case) => dsc.Facts;
  untold?: readonly (keyof Fakes)[];
  defaults?: Partial<Record<Field, unknown>>;
}

/** One of the functions that learners write, and how to judge it. `View` is what its `view` returns. */
export type FunctionDescription<Case extends TestCase = TestCase, View = CallsView> = Subject &
  Typed<Case, View> &
  Omit<UntypedCheck.FunctionDescription, keyof Subject | keyof Typed<Case, View>>;

type Pattern<Arguments> = { [Index in keyof Arguments]?: Partial<Arguments[Index]> };

/** How a fake with this name responds to a call. */
export interface Answer<Name extends keyof Fakes> extends Pick<UntypedCase.Answer, 'until' | 'after'> {
  when?: Pattern<Args<Fakes[Name]>>;
  does?: Call;
  returns?: Result<Fakes[Name]>;
  throws?: Error;
}

export type Fake<Name extends keyof Fakes> = AllOf<Fakes[Name]> & {
  name: Name;
  serial: number;
  answers: Answer<Name>[];
};

const special = <T>(value: UntypedCase.Special) => value as T;

/** What one of the learner's classes or functions creates. */
export const create = <Name extends Export>(name: Name, ...args: ArgumentsOf<Name>): Created<Name> =>
  special({ $: 'new', class: name, args });

/** @returns the arguments with which `create` made this error, or undefined if it has another class */
export function createdWith<Name extends ErrorClass>(
  name: Name,
  error: Error | undefined,
): ArgumentsOf<Name> | undefined {
  const made = error as UntypedCase.Special | undefined;
  return made?.$ === 'new' && made.class === name ? (made.args as ArgumentsOf<Name>) : undefined;
}

/** A record that has a class in Python. */
export const data = <Name extends keyof Records>(
  $class: Name,
  fields: Records[Name] & { $enums?: { status: 'workqueue/task#TaskStatus' } },
): Records[Name] => ({ ...fields, $class });

/** The learner's own object, with these values or fakes in place of some of its fields or methods. */
export const overlay = <T>($base: T, fields: NoInfer<Partial<T>>) => ({ ...fields, $base }) as T;

/** Calls one of the learner's functions only to see what its records look like. See `like`. */
export const sample = <Name extends Export>(name: Name, ...args: ArgumentsOf<Name>): Sample<Name> =>
  special({ $: 'sample', name, args });

/** The keys that lead to a value inside of `T`. */
type PathIn<T> =
  | readonly []
  | (T extends ReadonlyMap<infer Key, infer Value>
      ? readonly [Key, ...PathIn<Value>]
      : T extends readonly (infer Item)[]
        ? readonly [number, ...PathIn<Item>]
        : T extends object
          ? { [Key in keyof T]-?: readonly [Key, ...PathIn<T[Key]>] }[keyof T]
          : never);

type SamplePath = { [Name in keyof Samples]: readonly [Name, ...PathIn<Samples[Name]>] }[keyof Samples];

/** A record that gets the fields that the learner has added to the one at this path in a sample. */
export const like = <T extends object>($like: SamplePath, record: T): T => ({ ...record, $like });

/** Takes the place of something that the function shouldn't need. */
export const dummy = <T>(name: string): T => special({ $: 'dummy', name });

/** A whole number that a client wrote as `1.0`. */
export const float = (value: number): number => special({ $: 'float', value });

/** One of the test case's given objects. */
export const given = <Name extends keyof Given>(name: Name): AllOf<Given[Name]> =>
  special({ $: 'given', name });

/** An error from the operating system. */
export const systemError = (code: 'EIO' | 'ENOSPC'): Error => special({ $: 'system', name: code });

let fakesMade = 0;

/** A fake for a function that the code calls. Its calls are recorded. */
export const fake = <Name extends keyof Fakes>(name: Name, ...answers: NoInfer<Answer<Name>>[]): Fake<Name> =>
  special({ $: 'fake', name, serial: ++fakesMade, answers: answers as object[] });

/** A function that calls a method of a given object, which can be created later. */
export const method = <Of extends keyof Objects, Name extends keyof Objects[Of] & string>(
  of: Of,
  name: Name,
): Objects[Of][Name] => special({ $: 'method', of, name });

/** Records the calls of a real method, of an object in a given object's field. */
export const spy = <
  Of extends keyof Objects,
  Key extends keyof Objects[Of] & string,
  Name extends keyof Objects[Of][Key] & keyof Fakes,
>(
  of: Of,
  key: Key,
  name: Name,
): Fakes[Name] => special({ $: 'spy', of: `${of}.${key}`, name });
