import { allAggregates, allEvents } from '@jointly/domain';
import { EventRegistry } from '@jointly/kernel';

/**
 * All aggregates and events of this build. They are checked when this file is loaded, and the main thread and the
 * workers use the same.
 */
export const aggregates = allAggregates;
export const registry = new EventRegistry(allEvents);
