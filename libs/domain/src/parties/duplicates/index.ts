export * from './commands';
export type { JoinEvent } from '../../party-states/duplicates/events';
export { isHistory } from './history';
export { refusal as joinRefusal } from './refusals';
