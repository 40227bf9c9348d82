// Recognises what people write into a cell for which they have no value.
import { wordsOf } from '@jointly/tables';

const placeholders = new Set(
  [
    'n a, none, nil, null, unknown, not known, not available, not applicable, not given, not provided, nobody, no one',
    'no contact, no name, tbd, tba, tbc, pending, missing, vacant, xx, xxx',
    'n c, n d, s o, neant, aucun, aucune, inconnu, inconnue, sans objet, non renseigne, non disponible, a definir',
    's n, s d, ninguno, ninguna, desconocido, no aplica, no tiene, no disponible, sin dato, sin datos, pendiente',
    'k a, n n, n v, keine, keiner, keine angabe, unbekannt, entfallt',
    'n v t, nvt, geen, onbekend',
    'nenhum, desconhecido, nao tem, nao informado, nao se aplica',
    'nessuno, sconosciuto, non disponibile',
    'hakuna, нет, የለም',
  ].flatMap((words) => words.split(', ')),
);

/** "Na" and "Nil" are given names, and "S. D." are initials. */
const mayBeName = /^(?:Na|Nil|[KS]\. ?[A-Z]\.?)$/;

export const isPlaceholder = (text: string): boolean =>
  !mayBeName.test(text) && (/^(?:na|[-–—?./]+)$/i.test(text) || placeholders.has(wordsOf(text)));
