import { allAggregates, allEvents } from '@jointly/domain';
import { EventRegistry } from '@jointly/kernel';

/**
 * All aggregates of this build, and the registry of all its events. The main thread and the worker threads both load
 * this file, so they know the same definitions.
 */
export const aggregates = allAggregates;
export const registry = new EventRegistry(allEvents);
