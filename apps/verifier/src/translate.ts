import type { Key, Values } from '@jointly/languages';

export type Translate = (key: Key, values?: Values) => string;
