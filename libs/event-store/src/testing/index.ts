// What specs outside this library use: a log in memory, and an aggregate of jars with coins to try commands on.
export { village } from '../executor/jar.fixture';
export { coin, openVillageLog } from '../executor/village.fixture';
export { openMemoryEventStore } from './memory-event-store';
