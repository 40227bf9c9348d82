// The rules about who exists, who may do what, and for whom somebody acts. They read the streams of parties.
export * from './consent';
export * from './parties';
export * from './roles';
export * from './confirming';
export * from './unconfirmed-commands';
export * from './second-person';
export * from './stand-in';
export * from './withdrawing';
export * from './undoing';
export * from './own-delegate';
