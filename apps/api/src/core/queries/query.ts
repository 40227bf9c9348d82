// What a query is: the read models that it waits for, and its answer.
import { uniq } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { oncePerState } from '@jointly/kernel';
import type { Viewer } from '../rights/viewer';

/** A read model, by its projection. */
export interface ReadModel {
  readonly name: string;
  readonly foldVersion: number;
}

/** A list of read models. An entry is a function if its read models are known only once all features are loaded. */
export type WaitsFor = readonly (ReadModel | (() => WaitsFor))[];

/**
 * Lists the names of the read models. The result is cached for each list, so call this only while answering a request,
 * when all features are loaded.
 */
export const readModelNames = oncePerState((waitsFor: WaitsFor): readonly string[] =>
  uniq(waitsFor.flatMap((model) => (typeof model === 'function' ? readModelNames(model()) : model.name))),
);

/** A query: the read models that it needs, and how it is answered for a viewer. */
export interface QueryDefinition<Args, Answer> {
  /** The read models that must have caught up with the client's own writes before `answer` is called. */
  readonly waitsFor: WaitsFor;
  /** Set if the answer must include everything in the log by now, because a decision is based on it. */
  readonly latest?: boolean;
  /** Whether the question is only about the viewer. A person with no part in the association may still ask that. */
  readonly isAboutViewer?: (viewer: Viewer, args: Args) => boolean;
  answer(viewer: Viewer, args: Args, models: ReadModels): Promise<Answer>;
}

/** Declares a query that is no field of the API, such as one that a mutation asks. */
export const defineQuery = <Args, Answer>(definition: QueryDefinition<Args, Answer>): QueryDefinition<Args, Answer> =>
  definition;

/**
 * Runs a query with the rights of the person who sent the request. The answer includes everything that the request
 * wrote.
 */
export type Ask = <Args, Answer>(definition: QueryDefinition<NoInfer<Args>, Answer>, args: Args) => Promise<Answer>;
