export * from './commands';
export { networkMandatesProcess } from './mandates';
export * from './state';
