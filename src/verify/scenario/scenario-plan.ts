/** What goes into a run of a scenario, and what comes out. All of it is plain JSON. */
import type { Bulk } from '../../course/incidents/incident.ts';

/** How many seeds each scenario runs with, because elections and random losses depend on the seed. */
export const SCENARIO_SEEDS = 6;

/** The first seed of every on-call run. It's fixed, so that a scenario gets the same verdict after every save. */
export const ON_CALL_SEED = 1;

/** The id of the check that plays a learner's scenario. */
export const YOUR_SCENARIO = 'your-scenario';

export interface ScenarioPlan {
  /** The id and the property of the check that plays it. */
  id: string;
  property: string;
  source: string;
  bulk?: Bulk;
  session: number;
  nodes: readonly string[];
  /** Environment variables that differ from the Compose file. */
  settings: Readonly<Record<string, string>>;
  /**
   * The id of the incident whose `impact` function judges the run. If one of its `needs` has this plan's id, that
   * need's `impact` is used instead.
   */
  incident?: string;
}

export interface PlayedStep {
  /** Its line in the scenario, from 1. It's 0 for what has no line: the beginning, the end, and a `Bulk`. */
  line: number;
  /** With nodes' names in place of roles. */
  text: string;
  /** When it began, epoch ms. */
  at: number;
  /** Whether the step is a client's action (a call or a chat message), rather than a fault or a wait. */
  isByClient: boolean;
  /** Set for a call whose response the next step didn't wait for. */
  isInBackground?: true;
  /** A call's response, or how a wait ended. */
  result?: string;
  /** When the result came, epoch ms. */
  endedAt?: number;
  /** Set if the step didn't do what its author wanted: a sentence that begins with its line. */
  problem?: string;
  /** Set for the step during which a client first saw the impact. */
  showsImpact?: true;
  /** Each node's state after the step, by name: `leader (term 2)`, or `dead`. */
  nodes: Record<string, string>;
  /** What each person's screen shows afterward. */
  screens: Record<string, string>;
}

/** A learner reproduces an incident, narrows the scenario down to the faults that matter, and then fixes the cause. */
type IncidentPhase = 'reproduce' | 'narrow' | 'fix' | 'solved';

/** How far a learner has come with an incident. */
export interface IncidentReport {
  id: string;
  /** The absolute path of its folder. */
  folder: string;
  phase: IncidentPhase;
  /** The run of a scenario that the verdict is about. Empty if it's about something else. */
  played: PlayedStep[];
  /** The verdict on that run, in a few sentences. */
  text: string;
}

/** A scenario on an incident's cluster. */
export type IncidentPlan = ScenarioPlan & { incident: string };
