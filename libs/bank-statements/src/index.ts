export * from './entered';
export * from './known-data';
export * from './list';
export * from './matching';
export * from './thread';
