export * from './documents';
export { history } from './projection';
export { HistoryQueries } from './queries';
export { findCitedPapers } from './decisions';
export type { EventFilter } from './event-queries';
export { eventTopicSchema, chooseListedTopic, topicOf, type EventTopic } from './topics';
export { categoryKey } from './texts';
export { isBookkeeping } from './bookkeeping';
export { describeEvent, eventSchemas, writeSentence } from './sentences';
