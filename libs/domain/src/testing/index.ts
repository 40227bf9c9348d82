// Stories for tests: they play a joint action through its commands. Other libraries import them from this index.
export * from './asset-story';
export * from './dues-and-opening-lists';
export * from './campaign-story';
export * from './cast';
export * from './consortium-story';
export * from './disputes';
export * from './mark-story';
export * from './parties';
export * from './purchase-story';
export * from './round-extras';
export * from './round-story';
export * from './sale-story';
export * from './specification';
export * from './story';
export * from './world';
export * from './approvals';
export * from './good-record';
