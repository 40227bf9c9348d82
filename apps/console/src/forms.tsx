// For pages that do not import from './components' yet. Delete it with its last use.
export * from './components';
