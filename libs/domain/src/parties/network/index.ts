export * from './commands';
export { networkMandatesProcess } from './mandates';
export * from './events';
export * from './state';
