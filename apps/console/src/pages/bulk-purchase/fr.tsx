import type { ComponentChildren } from 'preact';
import type { purchase as english } from './en';
import { frenchPlural as s } from '../../texts/plural';
import { myOrder } from './my-order.fr';
import { onPaper } from './paper.fr';

const asked = (percent: number): string =>
  ({
    0: 'On ne sait pas encore combien est demandé',
    25: 'Un quart est demandé',
    50: 'La moitié est demandée',
    75: 'Trois quarts sont demandés',
  })[percent] ?? 'Assez est demandé';

export const purchase: typeof english = {
  stages: ['Besoins', 'Offres', 'Achat', 'Livraison', 'Paiement'],
  iTake: 'J’achète',
  inPacks: (size) => `C’est vendu en emballages de ${size}.`,
  less: (step) => `${step} de moins`,
  more: (step) => `${step} de plus`,
  showPrice: 'Voir mon prix',
  atMost: 'Je paie au plus',
  stays: (amount: ComponentChildren) => <>J’économise {amount}</>,
  priceInWords: (alone, together, saved) =>
    `Seul, cela coûte ${alone}. Ensemble, je paie ${together} au plus, et j’économise ${saved}.`,
  everythingIn: (alone) => `Transport et frais compris. Seul, cela coûte ${alone}.`,
  prepaid: 'Payé avant la commande',
  payBefore: (share, day) => `Les membres paient ${share} du coût jusqu’au ${day}, avant la commande.`,
  paysBefore: (amount, day) =>
    `Je paie ${amount} jusqu’au ${day}, avant la commande. C’est déduit de ma facture. Si finalement je n’achète pas, on me le rend.`,
  priceRose:
    'Des membres n’ont pas payé, et le prix dépasse maintenant ce que j’ai accepté. Je peux accepter le nouveau prix, ou reprendre ma parole. Sans réponse, je n’achète rien et on me rend ce que j’ai payé.',
  allPaid: 'Tout est payé',
  why: 'D’où cela vient',
  pool: asked,
  poolInWords: (percent, goal, members) =>
    `${asked(percent)}. L’achat se fait quand ${members} membres achètent ${goal}.`,
  alone: 'seul',
  inSteps: (members) =>
    `L’achat se fait quand ${members} d’entre nous achètent cette quantité. Ce qui est demandé se dit par paliers, pour que personne ne voie ce qu’achète une entreprise.`,
  agree: 'Ce que j’accepte',
  terms: ({ threshold, members, mine, price, unit, until, days }) => [
    `Si ${members} membres réunissent ${threshold}, j’achète mes ${mine}. Sinon, personne n’achète et personne ne paie.`,
    `Je ne paie jamais plus de ${price} par ${unit}, tout compris. Si cela coûte plus, je suis libre.`,
    `Je paie ce qui a été contrôlé et accepté, dans les ${days} jours après la facture.`,
    'S’il en vient trop peu, chacun reçoit moins, dans la même proportion.',
    `Ma parole m’engage après le ${until}, ou dès la confirmation de l’achat si elle a lieu avant.`,
  ],
  takeBack: 'La retirer',
  myOrder,
  notThisTime: 'Pas cette fois',
  declined: 'Ma réponse est enregistrée : pas cette fois.',
  declineReasons: {
    COST: 'Le prix',
    COORDINATION: 'Trop à organiser',
    TRUST: 'Je n’ai pas encore confiance',
    CULTURE: 'Je préfère acheter seul',
    ENFORCEMENT: 'Personne ne ferait respecter l’accord',
    OTHER: 'Autre chose',
  },
  untilClosed: (day) => (
    <>
      Je peux changer cela jusqu’au <b>{day}</b>, ou jusqu’à ce que l’association ne prenne plus de réponses, si c’est
      avant.
    </>
  ),
  untilConfirmed: (day) => (
    <>
      Je peux changer cela jusqu’au <b>{day}</b>, ou jusqu’à la confirmation de l’achat si elle a lieu avant.
    </>
  ),
  asked: (amount) => `J’ai demandé ${amount}.`,
  committed: (amount) => `J’achète ${amount}.`,
  ask: (firm) => `Demander cette quantité pour ${firm}`,
  commit: (amount, firm) => `Acheter ${amount} pour ${firm}`,
  change: (amount, firm) => `Changer à ${amount} pour ${firm}`,
  none: 'Rien n’a encore été acheté ensemble.',
  past: 'Avant',
  done: {
    title: 'Cet achat est terminé.',
    saved: (amount) => `Cet achat est terminé. Ensemble, les membres ont économisé ${amount}.`,
  },
  ended: { CLOSED: 'fait', FAILED: 'ne s’est pas fait', CANCELLED: 'annulé' },

  stillToCome: 'Il manque encore',
  andMembers: (count) => `et ${count} membre${s(count)} de plus`,
  goesAheadHere: 'l’achat se fait',
  committedBy: (count) => `commandés par ${count}`,
  askedNotCommitted: (amount) => `${amount} demandés, pas encore commandés`,
  fillingInWords: (committed, more, goal) =>
    `${committed} sont commandés, ${more} de plus sont demandés. L’achat se fait à ${goal}.`,
  lists: {
    noAnswer: (count) => `${count} sans réponse`,
    asked: (count) => `${count} ont demandé`,
    declined: (count) => `${count} ont refusé`,
    notCommitted: (count) => `${count} ont demandé, pas encore commandé`,
    committed: (count) => `${count} ont commandé`,
    shares: (count) => `Ce que ${count === 1 ? 'reçoit 1 membre' : `reçoivent ${count} membres`}`,
    received: (count) => (count === 1 ? 'Ce qu’a reçu 1 membre' : `Ce qu’ont reçu ${count} membres`),
    unpaid: (count) => `${count} doivent encore payer`,
    paid: (count) => `${count} ont payé`,
  },

  collect: 'Où et quand les membres viennent le chercher',
  collectAt: 'Où venir chercher',
  presentPrice: (price) => `Si tous commandent ce qu’ils ont demandé, cela coûte ${price}.`,
  onPaper,
  heldBack: {
    why: (members, quantity, tooLow, most) =>
      `${members} membre${s(members)} ${members < 2 ? 'a' : 'ont'} commandé ${quantity}, mais ${tooLow} d’entre eux ${tooLow < 2 ? 'paie' : 'paient'} au plus ${most}. Le prix est plus élevé : leurs commandes ne comptent pas, et le reste ne suffit pas pour acheter.`,
    now: (price) =>
      `Demandez-leur s’ils acceptent de payer au plus ${price}. Entrez ensuite de nouveau leurs commandes, sous « Réponses d’une réunion ».`,
    next: (price) =>
      `S’ils acceptent de payer au plus ${price}, vous pouvez ouvrir l’achat de nouveau, et chacun commande encore une fois.`,
  },
  aboveReserve: (excess, reserve) =>
    `L’association paierait ${excess}. Sa réserve libre est de ${reserve}. Ce que la réserve ne couvre pas est une perte de l’association.`,
  next: 'Maintenant',
  unconfirmed: (count) =>
    count === 1
      ? 'Une réponse sur papier attend encore une deuxième personne. Si l’achat se fait maintenant, elle ne compte pas.'
      : `${count} réponses sur papier attendent encore une deuxième personne. Si l’achat se fait maintenant, elles ne comptent pas.`,
  toInvite: (count) => `${count} membre${s(count)} pas encore invité${s(count)}`,
  firm: 'Membre',
  takes: (unit) => `Achète, ${unit}`,
  most: (per) => `Au plus, ${per}`,
  from: (unit) => `À partir de cette quantité, ${unit}`,
  source: 'D’où vient le prix',
  quotedOn: 'Prix du jour',
  paper: 'Photo ou PDF',
  supplier: 'Fournisseur',
  offer: 'Offre',
  whyThis: 'Pourquoi, si une autre coûte moins',
  conflict: {
    of: (name) => `${name} a un intérêt chez un fournisseur et ne participe pas au choix.`,
    end: 'Ce n’est pas le cas, ou plus maintenant',
  },
  exchange: {
    pricesIn: 'Prix en',
    rate: (one, own) => `1 ${one} coûte, ${own}`,
    source: 'D’où vient le taux',
    on: 'Date du taux',
    correct: 'Corriger le taux',
  },
  freight: (currency) => `Transport, ${currency}`,
  goods: (currency) => `Marchandise, ${currency}`,
  expiresAt: 'Valable jusqu’au',
  came: (unit) => `Livré, ${unit}`,
  noteNumber: 'Numéro du bon de livraison',
  accepted: (unit) => `Bon, ${unit}`,
  rejected: (unit) => `Pas bon, ${unit}`,
  rejectionReasons: {
    DAMAGED: 'Abîmé',
    WRONG_SPECIFICATION: 'Pas ce qui était commandé',
    QUALITY: 'Mauvaise qualité',
    SHORT_WEIGHT: 'Poids insuffisant',
    OTHER: 'Autre chose',
  },
  invoiceNumber: 'Numéro de facture',
  keepNumber: (number) =>
    `Après un litige, un membre doit un autre montant pour la facture ${number}, qui a été annulée. Si cette facture la remplace, écrivez le même numéro, pour que ce montant reste valable. Si elle porte un autre numéro, le membre peut contester le nouveau montant.`,
  steps: {
    inviteEnterprises: { title: 'Inviter les membres', go: 'Les inviter' },
    registerSupplier: { title: 'Ajouter un fournisseur', help: 'Une offre vient toujours d’un fournisseur.' },
    closeDemand: {
      title: 'Ne plus prendre de réponses',
      go: 'Ne plus prendre de réponses',
      help: 'Ensuite, les membres ne peuvent plus dire combien il leur en faut. Cela se fait tout seul le dernier jour.',
    },
    declareBaseline: {
      title: 'Le prix qu’on paie seul',
      help: 'Ce qu’un membre paie sans les autres, selon la quantité. Quelqu’un d’autre le vérifie, avant toute offre.',
    },
    recordOffer: { title: 'Ajouter une offre' },
    inviteSuppliers: {
      title: 'Demander des offres scellées',
      go: 'Préparer l’invitation',
      help: 'Pour les grands achats. Une autre personne donne son accord, puis chacun de vous envoie à chaque fournisseur la moitié de son lien. Personne ne lit une offre avant que deux personnes les ouvrent.',
    },
    answerBidder: {
      title: 'Répondre à la question d’un fournisseur',
      go: 'Le dire à tous',
      help: 'Tous les fournisseurs invités la lisent, sans nom.',
    },
    recordLinksSent: {
      title: 'Envoyer les liens aux fournisseurs',
      go: 'Je les ai envoyés',
      help: 'Les boutons à côté de leurs noms ouvrent le message. Chaque fournisseur a besoin des deux moitiés de son lien, envoyées par deux personnes.',
    },
    remindSuppliers: {
      title: 'Rappeler l’échéance aux fournisseurs',
      go: 'C’est fait',
      help: 'L’échéance approche. Les boutons à côté de leurs noms ouvrent le message.',
    },
    openBids: {
      title: 'Ouvrir les offres',
      go: 'Les ouvrir',
      help: 'Il faut deux personnes. La deuxième les ouvre toutes. S’il y a des offres sur papier, ajoutez-les d’abord : une personne saisit ce que dit le papier, une autre compare.',
    },
    withdrawInvitation: {
      title: 'Retirer l’invitation',
      go: 'La retirer',
      help: 'Personne ne lira jamais les offres.',
    },
    awardDirectly: {
      title: 'Choisir une offre',
      go: 'La proposer',
      help: 'Elle compte quand quelqu’un d’autre est d’accord.',
    },
    withdrawAward: {
      title: 'Le fournisseur ne livrera pas',
      go: 'Proposer l’offre suivante',
      help: 'Les membres achètent toujours, sauf ceux pour qui le nouveau prix est trop élevé.',
    },
    stateConflictOfInterest: {
      title: 'J’ai un intérêt chez un fournisseur',
      go: 'Laisser le choix aux autres',
      help: 'Par exemple, il appartient à un parent. Vous ne pourrez plus choisir d’offre ici.',
    },
    confirmPurchase: {
      title: 'Confirmer que l’achat se fait',
      go: 'Il se fait',
      help: 'Ensuite, personne ne peut plus changer la quantité.',
    },
    leaveOutUnpaid: {
      title: 'Écarter qui n’a pas payé',
      go: 'Les écarter',
      help: 'Vérifiez d’abord que tous les paiements de la banque sont notés. Les autres peuvent répondre si leur prix monte trop.',
    },
    cancelBulkPurchase: { title: 'Annuler', go: 'Annuler' },
    recordDelivery: { title: 'Livraison', help: 'Ensuite, une autre personne la contrôle.' },
    inspectDelivery: { title: 'Contrôler la livraison', go: 'Contrôlé' },
    declareDeliveryComplete: {
      title: 'Il ne viendra plus rien',
      go: 'Il ne viendra plus rien',
      help: 'Ce qui est arrivé est partagé.',
    },
    absorbExcessCost: {
      title: 'La facture dépasse les prix maximums des membres',
      go: 'L’association paie le reste',
      help: 'Les membres paient leurs prix maximums.',
    },
    recordInvoice: { title: 'La facture du fournisseur' },
    voidInvoice: { title: 'Une facture contient une erreur', go: 'L’annuler', help: 'Personne ne la doit plus.' },
  },
  offerCosts: {
    title: (quantity) => `Ce que coûtent ${quantity}, transport et frais compris`,
    alone: 'Si chaque membre achète seul',
    tooLittle: 'Les membres demandent moins que la commande minimale',
    atHalf: (price) => `${price} pour la moitié de la quantité`,
    atDouble: (price) => `${price} pour le double de la quantité`,
    dearerThan: (other) => (chosen, more) =>
      `L’offre de ${chosen} est proposée. Elle coûte ${more} de plus que celle de ${other}.`,
    dearerThanAlone: (chosen, more) =>
      `L’offre de ${chosen} est proposée. Elle coûte ${more} de plus que l’achat sans les autres.`,
  },
  order: {
    title: (supplier) => `Envoyer la commande à ${supplier}`,
    help: 'Les membres ne peuvent plus changer leur commande. Rien n’est envoyé tout seul au fournisseur : envoyez-lui ce texte.',
    text: 'La commande',
    message: (supplier, association, goods) =>
      `Bonjour ${supplier}, ${association} commande :\n${goods}\nMerci de confirmer la commande et de dire quand vous livrez.`,
  },
  record: {
    title: 'Jusqu’ici',
    from: (quantity) => `à partir de ${quantity}`,
    invoice: (number) => `Facture ${number}`,
    waits: 'attend une deuxième personne',
    shared: 'partagée entre les membres',
    notShared: 'pas encore partagée',
    came: (day) => `Arrivé le ${day}`,
    accepted: (amount) => `${amount} bons`,
    notInspected: 'pas encore contrôlé',
    ordered: (supplier) => `Commande : ${supplier}`,
    awarded: (supplier) => `Choisi : ${supplier}`,
    proposed: (supplier) => `Proposé : ${supplier}`,
    offer: (supplier) => `Offre : ${supplier}`,
    until: (day) => `jusqu’au ${day}`,
    baseline: { DECLARED: 'Pas encore vérifié', VERIFIED: 'Vérifié' },
  },
  open: {
    title: 'Acheter quelque chose ensemble',
    name: 'Nom',
    cluster: 'Pour quel groupe',
    item: 'Quoi, exactement',
    unit: 'Unité, comme kg',
    decimals: 'Quantités par pas de',
    least: 'L’achat se fait à partir de',
    packSize: 'Taille d’un emballage dans la même unité, s’il y en a',
    members: 'Membres, au moins',
    demandUntil: 'Les membres disent combien jusqu’au',
    commitUntil: 'Ils commandent jusqu’au',
    payBefore: 'Les membres paient avant la commande',
    shares: { '': 'rien', 0.25: 'un quart', 0.5: 'la moitié', '1.0': 'tout' },
    payBeforeUntil: 'Ils le paient jusqu’au',
    go: 'Ouvrir',
  },
};
