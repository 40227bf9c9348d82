import { createHash } from 'node:crypto';
import { base } from './base';
import { charts } from './charts';
import { forms } from './forms';
import { menu } from './menu';
import { network } from './network';
import { older } from './older';
import { parts } from './parts';
import { print } from './print';
import { shell } from './shell';
import { table } from './table';

/** The only style sheet. It is embedded in a browser's first page, so that the page is readable after one request. */
const sheet = [base, forms, menu, shell, parts, charts, network, table, older, print].join('');

/** The style sheet without comments and unneeded spaces. */
export const style = sheet
  .replace(/\/\*[^*]*\*\//g, '') // comments
  .replace(/\s*\n\s*/g, '') // line breaks and indentation
  .replace(/\s*([{};,>])\s*/g, '$1') // spaces around punctuation
  .replace(/: /g, ':');

/** The hash by which the content security policy allows this style and no other. */
export const styleHash = `'sha256-${createHash('sha256').update(style).digest('base64')}'`;
