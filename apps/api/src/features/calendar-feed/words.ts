import type { AssociationId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';

/** The titles of a calendar's entries. `all` is the name of an enterprise's calendar if its own name was erased. */
const words = {
  en: { taken: 'Taken', own: 'Own booking', outOfService: 'Out of service', upkeep: 'Maintenance', all: 'Bookings' },
  es: {
    taken: 'Ocupado',
    own: 'Reserva propia',
    outOfService: 'Fuera de servicio',
    upkeep: 'Mantenimiento',
    all: 'Reservas',
  },
  fr: {
    taken: 'Occupé',
    own: 'Notre réservation',
    outOfService: 'Hors service',
    upkeep: 'Entretien',
    all: 'Réservations',
  },
};

export type FeedWords = (typeof words)['en'];

/** The words of a feed in the association's language, or in English if there is no translation. */
export async function wordsOf(association: AssociationId, { directory }: ReadModels): Promise<FeedWords> {
  const { locale } = (await directory.association(association)) ?? {};
  const language = locale?.slice(0, 2) ?? 'en';
  return language in words ? words[language as keyof typeof words] : words.en;
}
