// The fields for the guests of a training, such as workers and future trainers, and for the person who led it.
import { compact, uniqBy } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { Checkbox, Input } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { useVisit, type MemberVisit } from '../../visit';
import { FieldRows } from './text-rows';

const document = graphql(`
  query TrainedPeople {
    clusters(first: 100) {
      nodes {
        trainings {
          guests {
            id
            name
          }
          trainer {
            id
            name
          }
        }
      }
    }
  }
`);

/**
 * Loads the guests and trainers of all clusters' trainings, sorted by name. Each of these people can come again, or
 * lead a later training.
 */
export async function loadTrainedPeople(visit: MemberVisit): Promise<Named[]> {
  const trainings = (await visit.query(document)).clusters?.nodes.flatMap((cluster) => cluster.trainings) ?? [];
  const people = compact(trainings.flatMap(({ guests, trainer }) => [guests, trainer].flat()));
  const { compare } = new Intl.Collator(visit.format.language);
  return uniqBy(people, ({ id }) => id).sort((left, right) => compare(left.name ?? '', right.name ?? ''));
}

interface Props {
  /** The people whom earlier trainings name. */
  readonly known: readonly Named[];
  readonly training: { readonly guests: readonly Named[] | null; readonly trainer: Named | null } | undefined;
}

export function GuestFields({ known, training }: Props) {
  const { t, format } = useVisit();
  const names = format.namesById(known);
  const sexes = {
    '': t('programme.training.notRecorded'),
    ...t.labels('programme.training.sexes', ['FEMALE', 'MALE']),
  };
  return (
    <>
      <fieldset>
        <legend>{t('programme.training.guests')}</legend>
        {known.map(({ id }) => (
          <Checkbox name="guestIds" value={id} checked={training?.guests?.some((guest) => guest.id === id) ?? false}>
            {names[id]}
          </Checkbox>
        ))}
        <FieldRows
          name="newGuests"
          more={30}
          fields={{
            name: { label: t('programme.training.newGuest') },
            sex: { label: t('programme.training.sex'), options: sexes },
            yearOfBirth: { label: t('programme.training.yearOfBirth'), size: 4, inputMode: 'numeric' },
          }}
        />
      </fieldset>
      {known.length > 0 && (
        <Input
          name="trainerId"
          label={t('programme.training.trainer')}
          options={names}
          blank="–"
          value={training?.trainer?.id ?? ''}
        />
      )}
    </>
  );
}
