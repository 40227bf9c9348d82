// Encrypted personal data, the keys for it, and tokens.
export * from './sealing/envelope';
export { unwrap, wrap } from './gcm';
export * from './tokens/grant-token';
export * from './keys/key-store';
export * from './keys/keys';
export { UnusableMasterKey } from './keys/master-key';
export { UnsealableSchema } from './sealing/seal-plan';
export * from './files/sealed-files';
export * from './sealing/sealer';
export { deriveSecrets, type Secrets } from './keys/secrets';
export { KeysInUse, SqliteKeyStore, WrongMasterKey } from './keys/sqlite-key-store';
export * from './files/shared-folder';
export * from './keys/shared-keys';
export * from './tokens/token';
export * from './tokens/local-issuer';
