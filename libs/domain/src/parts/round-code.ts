// A supply agreement has a code, such as MILL. Each of its rounds has a copy in its reference, such as MILL-17.
import { Type } from '@sinclair/typebox';

export const agreementCodeSchema = Type.String({
  pattern: '^[A-Z][A-Z0-9]{1,11}$',
  must: 'have 2 to 12 capital letters or digits and begin with a letter, such as MILL',
});

export const roundReference = (code: string, number: number): string => `${code}-${number}`;

export const codeInReference = (reference: string): string => reference.replace(/-\d+$/, '');
