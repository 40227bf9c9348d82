export type { TimelineEntry } from './entries';
export type { Subject } from './facts';
export { unavailable, type FigureRow } from './moment';
export * from './timeline';
export * from './tables';
