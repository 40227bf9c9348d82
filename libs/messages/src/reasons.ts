// Reads why a provider or a gateway refuses a message, and makes its words fit for a log.
import type { IncomingMessage } from 'node:http';
import { attempt, isPlainObject } from 'es-toolkit';
import { quoted } from './channel';

const maxAnswerLength = 65_536;

export async function readText(response: IncomingMessage): Promise<string> {
  let text = '';
  for await (const chunk of response.setEncoding('utf8')) {
    text += chunk as string;
    if (text.length > maxAnswerLength) break;
  }
  return text;
}

/** Finds the reason in an answer of plain text or JSON. A web page has none. */
export function findReason(answer: string): string {
  const [error, json] = attempt(() => JSON.parse(answer) as unknown);
  if (!error) return findInJson(json);
  return /^\s*[<{]/.test(answer) ? '' : answer;
}

function findInJson(json: unknown): string {
  if (isPlainObject(json))
    return findInJson(json['error_message'] ?? json['errorMessage'] ?? json['message'] ?? json['error']);
  return typeof json === 'string' ? json : '';
}

const linksAndMailAddresses = /\S+(:\/\/|@)\S+/g;
/** A long word with a digit may be a key that Jointly does not know. */
const keys = /(?=[\w-]*\d)[\w-]{20,}/g;
/** A provider may have grouped the digits of a number, or replaced some by X. */
const phoneNumbers = /\+?\d([ ()-]{0,2}[\dX]){6,}/g;

/** Removes the known secrets from a provider's words, and all that looks like a link, an address, a key or a number. */
export function redact(words: string, secrets: readonly string[]): string {
  return quoted(words, secrets).replace(linksAndMailAddresses, '…').replace(keys, '…').replace(phoneNumbers, '…');
}

export const withReason = (problem: string, reason: string): string => (reason ? `${problem} (${reason})` : problem);
