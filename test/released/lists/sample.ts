import type { Release } from '../release';

/** A list that a program sends. Recorded answers refer to it by its name, so add a new one rather than change it. */
export interface Sample {
  readonly name: string;
  /** The releases that read the list wrongly. Their answers are no promise. */
  readonly misreadBy?: readonly Release[];
}

export interface TextSample extends Sample {
  readonly lines: readonly string[];
  /** The program's answers, by the codes of their questions. */
  readonly answers?: Readonly<Record<string, string>>;
}
