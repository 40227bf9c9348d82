import { listRefusalSentences } from '@jointly/kernel';
import { allRefusals } from '@jointly/domain';
import { enumType } from './enums';

/** All codes of refusals. */
export const UserErrorCode = enumType(
  'UserErrorCode',
  'Why a mutation was refused, for programs. The message has the values of the names in braces.',
  {
    INVALID_INPUT: 'A field is missing, too long or malformed. `path` names it.',
    ...Object.fromEntries(Object.values(allRefusals).flatMap(listRefusalSentences)),
  },
);
