import { money } from '../pages/account/fr';
import { purchase } from '../pages/bulk-purchase/fr';
import { campaign } from '../pages/campaign/fr';
import { dispute } from '../pages/dispute/fr';
import { equipment } from '../pages/shared-asset/fr';
import { meeting } from '../pages/consortium/fr';
import { sale } from '../pages/joint-sale/fr';
import { enter, people } from '../pages/parties/fr';
import { frRefusals } from './fr.refusals';
import { mark } from '../pages/quality-mark/fr';
import { programme } from '../pages/programme/fr';
import { results } from '../pages/results/fr';
import { tender } from '../pages/tender/fr';
import { refusalIn } from './refusals';
import type { Texts } from './en';
import { frenchPlural as s } from './plural';

export const fr: Texts = {
  itself: 'Français',
  locale: 'fr-FR',
  toPage: 'Aller à la page',
  main: 'Principal',
  tabs: { home: 'Accueil', purchases: 'Achats', equipment: 'Matériel', money: 'Argent' },
  roles: {
    COORDINATOR: 'coordination',
    TREASURER: 'trésorerie',
    INSPECTOR: 'inspection',
    VERIFIER: 'vérification',
    MEDIATOR: 'médiation',
    AWARD_COMMITTEE: 'comité d’attribution',
    COMMISSION: 'commission',
    CDA: 'agent de développement',
    AUDITOR: 'audit',
    PROGRAMME: 'programme',
  },
  leave: 'Se déconnecter',
  leaveAll: 'Se déconnecter partout',
  notThere: 'Il n’y a rien ici que vous puissiez voir',
  noRole: 'Vous n’avez pas de rôle dans cette association en ce moment. Adressez-vous à sa coordination.',
  erased: '(nom effacé)',
  writeDown: 'Enregistrer',
  asWhom: 'Au nom de qui',
  reason: 'Pourquoi',
  download: 'Enregistrer cette liste :',
  asOf: (day, time) => `Pas de connexion. C’était ainsi le ${day} à ${time}.`,
  daysLeft: (days) => (days < 0 ? 'délai dépassé' : days === 0 ? 'dernier jour' : `encore ${days} jour${s(days)}`),
  perUnit: (currency, unit) => `${currency} par ${unit}`,
  refusal: refusalIn(frRefusals),

  money,

  day: {
    title: 'Ma journée',
    others: 'En attente chez d’autres',
    nothing: 'Rien n’est en attente chez d’autres',
    since: (day) => `depuis le ${day}`,
    tasks: (count) => (count === 0 ? 'Rien ne vous attend' : `${count} tâche${s(count)} pour vous`),
    another: 'Se connecter à une autre association',
    totals: 'Totaux d’un trimestre',
    quarter: 'Un jour du trimestre',
    rate: (one, other) => `1 ${one} en ${other}`,
    noTotals:
      'Il n’y a pas de totaux. Le trimestre doit être terminé et au moins trois membres doivent avoir participé.',
  },

  decide: {
    title: {
      AWARD: 'Prendre cette offre ?',
      BASELINE: 'Est-ce le prix qu’on paie seul ?',
      BOOKING: 'Peuvent-ils l’avoir ?',
      MARK: 'Donner suite à ce contrôle ?',
      BUDGET: 'Est-ce bien ce qu’elle peut dépenser ?',
      DISPUTE: 'Le litige finit-il ainsi ?',
      GAIN: 'Est-ce bien ce qu’ils ont gagné ?',
      COST: 'Est-ce bien ce que cela a coûté ?',
      INVOICE: 'Cette facture n’est pas ce qui était convenu. La payer quand même ?',
      PAYMENT: 'Ce paiement est-il juste ?',
      PAYMENT_ACCOUNT: 'Les membres paient-ils sur ce compte ?',
      STAGE: 'Ce stade est-il atteint ?',
      SURPLUS: 'Partager cela ?',
      TENDER: 'Inviter ces fournisseurs à faire une offre ?',
      RULES: 'Exiger des offres scellées seulement au-dessus de ce montant ? Zéro veut dire jamais.',
      SIGN_IN: 'Distribuer ces codes ?',
      VOTE_COUNT: 'Est-ce bien le vote ?',
      ROLE: 'Peuvent-ils avoir ce rôle ?',
      CONTACT: 'Est-ce son numéro ou son adresse ?',
      LOGIN: 'Se connecte-t-on bien ainsi ?',
      MANDATE: 'Peuvent-ils parler pour cette entreprise ?',
      NETWORK: 'Le réseau a-t-il décidé ainsi ?',
      WORD: 'Est-ce bien ce que dit le papier ?',
    },
    yes: {
      AWARD: 'La prendre',
      BASELINE: 'C’est cela',
      BOOKING: 'Oui',
      MARK: 'Donner suite',
      BUDGET: 'C’est cela',
      DISPUTE: 'Oui',
      GAIN: 'C’est cela',
      COST: 'C’est cela',
      INVOICE: 'La payer',
      PAYMENT: 'Il est juste',
      PAYMENT_ACCOUNT: 'Oui',
      STAGE: 'Oui',
      SURPLUS: 'Le partager',
      TENDER: 'Les inviter',
      RULES: 'Oui',
      SIGN_IN: 'Les distribuer',
      VOTE_COUNT: 'C’est cela',
      ROLE: 'Oui',
      CONTACT: 'C’est cela',
      LOGIN: 'C’est cela',
      MANDATE: 'Oui',
      NETWORK: 'C’est cela',
      WORD: 'C’est cela',
    },
    scopes: { COMMIT: 'commande', BOOK: 'réserve', PLEDGE: 'promet de l’argent', VOTE: 'vote' },
    said: {
      MakeCommitment: 'achète',
      WithdrawFromPurchase: 'annule sa commande',
      PromiseToSell: 'promet',
      RecordSaleDelivery: 'a remis',
      ExcuseSalePromise: 'a perdu sa récolte',
      Pledge: 'donne de l’argent',
      WithdrawPledge: 'retire sa promesse',
      TransferShare: 'cède sa part',
      JoinRun: 'se joint',
      RequestBooking: 'réserve',
      RequestRecurringBooking: 'réserve régulièrement',
      ConfirmBooking: 'prend sa réservation',
      CorrectUse: 'a eu la machine à un autre moment',
      AgreeToShareTransfer: 'accepte la vente',
      LeaveConsortium: 's’en va',
      SignStatutes: 'a signé les statuts',
      GiveProxy: 'laisse quelqu’un voter pour elle',
      CastBallot: 'a voté',
      CORRECTED: 'à la place',
      EXCUSED: 'n’y était pour rien',
      STANDS: 'tout reste comme avant',
      GRANT: 'donner le label',
      SUSPEND: 'suspendre le label',
      RESTORE: 'le label est de nouveau valable',
      REVOKE: 'retirer le label',
    },
    no: 'Non',
    atMost: (price) => `au plus ${price}`,
    paper: 'Voir le papier',
    by: (name, day) => `Proposé par ${name} le ${day}.`,
    replaced: {
      times: (times) => `Actuellement noté : ${times}.`,
      bill: (before, after) => `La facture passe de ${before} à ${after}.`,
    },
    rejectedPapers: 'Noté d’après un papier, et refusé par une deuxième personne',
  },

  why: {
    stayed: (firm) => `${firm} a économisé`,
    alone: 'Seul',
    paid: 'Payé',
    left: 'Économisé',
    source: (amount, source, day) => `${amount}, d’après : ${source}, ${day}, avant toute offre.`,
    verified: (name) => `Vérifié par ${name}.`,
    kinds: {
      GOODS: 'La marchandise',
      FREIGHT: 'Notre part du transport',
      DUTY: 'Notre part de la douane',
      INSURANCE: 'Notre part de l’assurance',
      FEE: 'Notre part des frais',
      OTHER: 'Notre part des autres coûts',
    },
  },

  sale,
  tender,

  equipment,

  meeting,

  dispute,

  results,

  programme,

  campaign,

  print: {
    column: {
      day: 'Jour',
      what: 'Opération',
      action: 'Action commune',
      amount: 'Montant',
      balance: 'Solde',
      stage: 'Étape',
    },
    receipt: 'Reçu',
    statement: 'Relevé de compte',
    from: 'Du',
    until: 'Au',
    these: 'Montrer ces jours',
    more: 'Il y en a plus que la place. Choisissez moins de jours.',
    signed: 'Signé par qui a dirigé l’assemblée',
    seal: 'Gardez ce papier. Il permet de faire vérifier que personne n’a changé nos registres depuis.',
    covers: (entry) => `C’est le numéro ${entry} dans nos registres.`,
  },

  people,

  home: {
    nothing: 'Rien à faire',
    waits: 'En attente',
    look: 'Regarder',
    confirm: (count) => `Confirmer ${count} paiement${s(count)}`,
    takeBack: (count) => `Confirmer l’annulation de ${count} paiement${s(count)}`,
    refund: (count) => `Verser ${count} remboursement${s(count)}`,
    pay: (amount) => `Payer ${amount}`,
    payTo: (amount, supplier) => `Payer ${amount} à ${supplier}`,
    how: 'Voir comment',
    say: 'Dire combien',
    price: 'Voir mon prix',
    enter: 'Saisir ce qui a été payé',
    book: 'Confirmer la réservation',
    vote: 'Voter',
    saved: (firm) => `${firm} a économisé en agissant ensemble`,
    brought: {
      HIRE_RATE: 'Économisé en partageant au lieu de louer :',
      GATE_PRICE: 'Gagné en vendant ensemble :',
      CAMPAIGN_SALES: 'Vendu grâce à notre présence commune, selon nous :',
    },
    notYet: 'Ce que nous économisons se voit ici après le premier achat',
    paid: 'payé',
    stayed: 'économisé',
    nothingToPay: 'Rien à payer',
    onTime: (kept, all) => `${kept} paiement${s(kept)} sur ${all} à temps.`,
  },

  mark,

  message: {
    subject: (association) => `${association} : quelque chose vous attend`,
    bill: 'Votre facture',
    payTo: (supplier) => `Payer ${supplier}`,
    became: {
      GOES_AHEAD: 'Le projet se fait',
      FAILED: 'Le projet ne se fait pas',
      CANCELLED: 'Le projet est annulé',
      PASSED: 'Le vote est favorable',
      REJECTED: 'Le vote est défavorable',
      COUNTED: 'Les votes sont comptés',
    },
    pay: 'À payer',
    until: (day) => `jusqu’au ${day}`,
    stop: 'Ne plus recevoir de messages',
    title: 'Messages',
    /** Each key names the channels that are switched off. */
    by: {
      'PHONE EMAIL': 'Plus de messages',
      EMAIL: 'Seulement par téléphone',
      PHONE: 'Seulement par e-mail',
      '': 'Par téléphone ou par e-mail',
    },
    hour: 'Message du jour à',
    enter: (association) => `Se connecter à ${association}`,
  },

  enter,

  purchase,
};
