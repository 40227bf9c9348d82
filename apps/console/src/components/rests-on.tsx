import { hash as createHash } from 'node:crypto';
import { useContext } from 'preact/hooks';
import { premisesField } from '../forms/premises';
import { useVisit, type Premise } from '../visit';
import { MutationContext } from './fields';

/**
 * Makes its form ask again if `facts` have changed since the form was opened. On one page, only one form of a mutation
 * may use it.
 */
export function RestsOn({ facts, choice, entry }: Pick<Premise, 'choice' | 'entry'> & { readonly facts: unknown }) {
  const mutation = useContext(MutationContext);
  const hash = createHash('sha256', JSON.stringify([choice, facts]), 'hex').slice(0, 12);
  useVisit().onPremise?.({ mutation, hash, choice, entry });
  return <input type="hidden" name={premisesField} value={hash} />;
}
