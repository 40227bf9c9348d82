// The names by which services ask for what was opened before the application started.

/** `Installation`: the executor of commands, the keys, the files, the clock and the channels for messages. */
export const INSTALLATION = Symbol('Installation');
/** `AllReadModels` */
export const READ_MODELS = Symbol('ReadModels');
/** `Settings` */
export const SETTINGS = Symbol('Settings');
/** Pino's `Logger` */
export const LOGGER = Symbol('Logger');
