import type { results as english } from './en';

export const results: typeof english = {
  title: 'Résultats',
  saved: 'Économisé en agissant ensemble',
  action: 'Action commune',
  alone: 'Seuls',
  together: 'Ensemble',
  saving: 'Économisé',
  savingOrGain: 'Économisé ou gagné',
  open: 'Pas encore payé',
  all: 'Tout',
  currency: 'Monnaie',
  basis: 'Comparaison',
  bases: {
    STANDALONE: 'Par rapport au prix payé seul',
    LAST_PAID: 'Par rapport au dernier prix payé',
    WEIGHTED_AVG: 'Par rapport au prix moyen payé sur un an',
    HIRE_RATE: 'Par rapport à une location ailleurs',
    GATE_PRICE: 'Par rapport au prix que les commerçants paient sur place',
  },
  apart: 'Chaque comparaison et chaque monnaie a son propre total.',
  sale: {
    saved: 'Gagné en vendant ensemble',
    alone: 'Recettes seuls',
    together: 'Recettes ensemble',
    saving: 'Recettes en plus',
  },
};
