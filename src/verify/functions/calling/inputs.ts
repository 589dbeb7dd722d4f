import {
  type CallResults,
  isSpecial,
  mapFields,
  NotCallable,
  type Recipe,
  type Special,
  type SpecialOf,
  type TestCase,
} from '../test-case.ts';

/** A getter can make a new object each time, which has getters again. So those deeper in a value are left out. */
const GETTER_DEPTH = 3;

/** A module or an object in the learner's program. */
type Members = Record<string, unknown>;

export type Method = (...args: unknown[]) => unknown;

/** Returns a module of the program: `messaging/retry`. @throws NotCallable */
export type Load = (file: string) => Members;

type MakeFake = (fake: SpecialOf<'fake'>) => Method;

/** What the code does with its inputs. */
type Notes = Pick<CallResults, 'lacking'> & { read: string[] };

/** Turns a test case's data into the learner's real objects, and values from their code back into data. */
export class Inputs {
  readonly #testCase: TestCase;
  readonly #notes: Notes;
  readonly #load: Load;
  readonly #makeFake: MakeFake;
  readonly #given = new Map<string, Members>();
  readonly #namesOfGiven = new Map<unknown, string>();

  constructor(testCase: TestCase, notes: Notes, load: Load, makeFake: MakeFake) {
    this.#testCase = testCase;
    this.#notes = notes;
    this.#load = load;
    this.#makeFake = makeFake;
  }

  /** Creates the objects in `TestCase.given`. @throws NotCallable */
  createGiven(): void {
    for (const [name, value] of Object.entries(this.#testCase.given ?? {})) {
      const made = this.make(value);
      this.#given.set(name, made as Members);
      this.#namesOfGiven.set(made, name);
    }
  }

  /** A given object by its name, or else a module. @throws NotCallable */
  find(name: string): Members {
    return this.#given.get(name) ?? this.#load(name);
  }

  /** Copies a value, so that the learner's code can change it, and replaces each `Special` with the real thing. */
  make(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => this.make(item));
    if (value instanceof Set) return new Set([...value].map((item) => this.make(item)));
    if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, this.make(item)]));
    if (isSpecial(value)) return this.#makeSpecial(value);
    const fields = mapFields(value, (item) => this.make(item));
    const { $base, $like } = value as Recipe;
    if ($like) Object.assign(fields, { ...this.#sampleAt($like), ...fields });
    const made = $base ? withFields(this.make($base) as object, fields) : fields;
    if (this.#testCase.watched) this.#watch(made, { ...fields });
    return made;
  }

  /**
   * A value as it would be in JSON. Sets become sorted lists, Maps become objects, given objects become their names,
   * and functions are left out.
   * @param around the objects that contain this value
   */
  plain(value: unknown, around: readonly object[] = []): unknown {
    if (typeof value === 'function') return undefined;
    if (typeof value !== 'object' || value === null) return value;
    const name = this.#namesOfGiven.get(value);
    if (name !== undefined) return name;
    if (around.includes(value)) return 'a circular reference';
    if (value instanceof Promise) return 'a promise that was never awaited';
    const path = [...around, value];
    if (Array.isArray(value)) return value.map((item) => this.plain(item, path));
    if (value instanceof Set) return [...value].map((item) => this.plain(item, path)).sort();
    const fields: Record<string, unknown> = {};
    for (const [key, item] of value instanceof Map ? value : this.#unwatched(() => Object.entries(value))) {
      const shown = this.plain(item, path);
      if (shown !== undefined) fields[key] = shown;
    }
    if (value instanceof Map || around.length >= GETTER_DEPTH || !hasClass(value)) return fields;
    for (const [key, item] of this.#unwatched(() => computedFieldsOf(value)))
      Object.defineProperty(fields, key, {
        value: this.plain(item, path),
        writable: true,
        configurable: true,
      });
    return fields;
  }

  #makeSpecial(value: Special): unknown {
    switch (value.$) {
      case 'new':
        return this.#create(value);
      case 'sample':
        return this.#takeSample(value);
      case 'dummy':
        return this.#makeDummy(value.name);
      case 'given':
        return this.#given.get(value.name);
      case 'float':
        return value.value;
      case 'system':
        return Object.assign(new Error(value.name), { code: value.name });
      case 'fake':
        return this.#makeFake(value);
      case 'method':
        return (...args: unknown[]) => (this.#given.get(value.of)![value.name] as Method)(...args);
      case 'spy':
        return this.#spyOn(value);
    }
  }

  #create(value: SpecialOf<'new'>): unknown {
    const [file, name] = value.class.split('#') as [string, string];
    const creator = this.#load(file)[name];
    if (typeof creator !== 'function') throw new NotCallable(`${file} has no ${name}`);
    const args = value.args.map((arg) => this.make(arg));
    if (creator.length > args.length) this.#notes.lacking ??= `a value for the new parameter of ${name}`;
    try {
      // With `new`, a plain function still returns its own object. An arrow function has no prototype.
      return creator.prototype
        ? new (creator as new (...args: unknown[]) => unknown)(...args)
        : creator(...args);
    } catch (error) {
      throw new NotCallable(`${name} throws ${error}`);
    }
  }

  #takeSample(sample: SpecialOf<'sample'>): object {
    const [file, name] = sample.name.split('#') as [string, string];
    const args = this.make(sample.args) as unknown[];
    try {
      return { returned: this.#unwatched(() => (this.#load(file)[name] as Method)(...args)), args };
    } catch {
      // That function's own check reports this.
      return {};
    }
  }

  #sampleAt([name, ...keys]: NonNullable<Recipe['$like']>): object {
    let found = this.#given.get(name);
    for (const key of keys) found = found instanceof Map ? found.get(key) : (found?.[key] as Members);
    return Object.fromEntries(this.#unwatched(() => Object.entries(found ?? {})));
  }

  /** A function that notes if it's called, or if any of its fields is read. */
  #makeDummy(name: string): unknown {
    const note = (what: string) => {
      this.#notes.lacking ??= what;
    };
    return new Proxy(() => note(name), {
      get: (target, key) =>
        typeof key === 'symbol' || key in target ? Reflect.get(target, key) : note(`${key} in ${name}`),
    });
  }

  #spyOn({ of, name }: SpecialOf<'spy'>): unknown {
    const [first, ...fields] = of.split('.');
    const owner = fields.reduce((object, field) => object?.[field] as Members, this.#given.get(first!));
    const real = owner?.[name];
    if (typeof real !== 'function') throw new NotCallable(`${of} has no ${name}`);
    const record = this.#makeFake({ $: 'fake', name, serial: 0, answers: [] });
    owner![name] = (...args: unknown[]) => {
      record(...args);
      return real.apply(owner, args);
    };
    return owner![name];
  }

  /** Makes an object note which of these fields are read. A Proxy would be simpler, but `structuredClone` rejects those. */
  #watch(object: object, fields: Record<string, unknown>): void {
    const { read } = this.#notes;
    for (const key of Object.keys(fields).filter((key) => Object.hasOwn(object, key))) {
      const get = () => {
        if (!read.includes(key)) read.push(key);
        return fields[key];
      };
      const set = (value: unknown) => Reflect.set(fields, key, value);
      Reflect.defineProperty(object, key, { get, set, enumerable: true, configurable: true });
    }
  }

  /** The fields that `action` reads don't count as read by the learner's code. */
  #unwatched<T>(action: () => T): T {
    const { read } = this.#notes;
    const readBefore = read.length;
    try {
      return action();
    } finally {
      read.length = readBefore;
    }
  }
}

/** Whether it's an instance of a class, rather than a plain object. */
function hasClass(object: object): boolean {
  const prototype = Object.getPrototypeOf(object);
  return prototype !== null && Object.getPrototypeOf(prototype) !== null;
}

/** The prototypes of an object's class, and of all that it inherits from, except for `Object`. */
export function prototypesOf(object: object): object[] {
  if (!hasClass(object)) return [];
  const prototype = Object.getPrototypeOf(object);
  return [prototype, ...prototypesOf(prototype)];
}

/** The names and values of the getters that an object has from its class. */
function computedFieldsOf(object: object): [string, unknown][] {
  const members = prototypesOf(object).flatMap((each) =>
    Object.entries(Object.getOwnPropertyDescriptors(each)),
  );
  return members.flatMap(([key, { get }]): [string, unknown][] => {
    try {
      return get ? [[key, Reflect.get(object, key)]] : [];
    } catch {
      // A getter doesn't have to work in every state.
      return [];
    }
  });
}

/** Sets fields on an object, or on a copy if it's frozen. A field that the object computes itself stays as it is. */
function withFields(object: object, fields: Record<string, unknown>): object {
  const target = Object.isFrozen(object) ? { ...object } : object;
  for (const key of Object.keys(fields)) Reflect.set(target, key, fields[key]);
  return target;
}
