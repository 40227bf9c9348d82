import type { ComponentChildren } from 'preact';
import type { purchase as english } from './en';
import { spanishPlural as s } from '../../texts/plural';
import { myOrder } from './my-order.es';
import { onPaper } from './paper.es';

const asked = (percent: number): string =>
  ({
    0: 'Todavía no se sabe cuánto se ha pedido',
    25: 'Se ha pedido un cuarto',
    50: 'Se ha pedido la mitad',
    75: 'Se han pedido tres cuartos',
  })[percent] ?? 'Se ha pedido bastante';

export const purchase: typeof english = {
  stages: ['Necesidades', 'Ofertas', 'Compra', 'Entrega', 'Pago'],
  iTake: 'Compro',
  inPacks: (size) => `Viene en paquetes de ${size}.`,
  less: (step) => `${step} menos`,
  more: (step) => `${step} más`,
  showPrice: 'Ver mi precio',
  atMost: 'Pago como máximo',
  stays: (amount: ComponentChildren) => <>Ahorro {amount}</>,
  priceInWords: (alone, together, saved) =>
    `Solo, esto cuesta ${alone}. Juntos pago ${together} como máximo, y ahorro ${saved}.`,
  everythingIn: (alone) => `Flete y cuotas incluidos. Por separado cuesta ${alone}.`,
  prepaid: 'Pagado antes del pedido',
  payBefore: (share, day) => `Los miembros pagan el ${share} del costo hasta el ${day}, antes del pedido.`,
  paysBefore: (amount, day) =>
    `Pago ${amount} hasta el ${day}, antes del pedido. Se descuenta de mi factura. Si al final no compro, me lo devuelven.`,
  priceRose:
    'Algunos miembros no pagaron, y el precio supera ahora lo que acepté. Puedo aceptar el nuevo precio o retirar mi palabra. Si no respondo, no compro nada y me devuelven lo que pagué.',
  allPaid: 'Todo está pagado',
  why: 'De dónde viene',
  pool: asked,
  poolInWords: (percent, goal, members) =>
    `${asked(percent)}. La compra se hace cuando ${members} miembros compran ${goal}.`,
  alone: 'solo',
  inSteps: (members) =>
    `La compra se hace cuando ${members} de nosotros compramos esa cantidad. Lo pedido se dice por pasos, para que nadie vea lo que compra una empresa.`,
  agree: 'Lo que acepto',
  terms: ({ threshold, members, mine, price, unit, until, days }) => [
    `Si ${members} miembros reúnen ${threshold}, compro mis ${mine}. Si no, nadie compra y nadie paga.`,
    `Nunca pago más de ${price} por ${unit}, todo incluido. Si cuesta más, quedo libre.`,
    `Pago lo que se revisó y se aceptó, en los ${days} días después de la cuenta.`,
    'Si llega muy poco, todos reciben menos en la misma proporción.',
    `Mi palabra me obliga después del ${until}, o cuando se confirme la compra, si es antes.`,
  ],
  takeBack: 'Retirarla',
  myOrder,
  notThisTime: 'Esta vez no',
  declined: 'Mi respuesta está guardada: esta vez no.',
  declineReasons: {
    COST: 'El precio',
    COORDINATION: 'Demasiado que organizar',
    TRUST: 'Todavía no tengo confianza',
    CULTURE: 'Prefiero comprar solo',
    ENFORCEMENT: 'Nadie haría cumplir lo acordado',
    OTHER: 'Otra cosa',
  },
  untilClosed: (day) => (
    <>
      Puedo cambiar esto hasta el <b>{day}</b>, o hasta que la asociación no reciba más respuestas, si es antes.
    </>
  ),
  untilConfirmed: (day) => (
    <>
      Puedo cambiar esto hasta el <b>{day}</b>, o hasta que se confirme la compra, si es antes.
    </>
  ),
  asked: (amount) => `Pedí ${amount}.`,
  committed: (amount) => `Compro ${amount}.`,
  ask: (firm) => `Pedir esta cantidad para ${firm}`,
  commit: (amount, firm) => `Comprar ${amount} para ${firm}`,
  change: (amount, firm) => `Cambiar a ${amount} para ${firm}`,
  none: 'Todavía no se ha comprado nada juntos.',
  past: 'Antes',
  done: {
    title: 'Esta compra está terminada.',
    saved: (amount) => `Esta compra está terminada. Juntos, los miembros ahorraron ${amount}.`,
  },
  ended: { CLOSED: 'hecho', FAILED: 'no se hizo', CANCELLED: 'anulado' },

  stillToCome: 'Todavía falta',
  andMembers: (count) => `y ${count} miembro${s(count)} más`,
  goesAheadHere: 'la compra se hace',
  committedBy: (count) => `encargados por ${count}`,
  askedNotCommitted: (amount) => `${amount} pedidos, aún sin encargar`,
  fillingInWords: (committed, more, goal) =>
    `${committed} están encargados, se han pedido ${more} más. La compra se hace con ${goal}.`,
  lists: {
    noAnswer: (count) => `${count} sin respuesta`,
    asked: (count) => `${count} pidieron`,
    declined: (count) => `${count} dijeron que no`,
    notCommitted: (count) => `${count} pidieron, aún sin encargar`,
    committed: (count) => `${count} encargaron`,
    shares: (count) => `Lo que ${count === 1 ? 'recibe 1 miembro' : `reciben ${count} miembros`}`,
    received: (count) => `Lo que ${count === 1 ? 'recibió 1 miembro' : `recibieron ${count} miembros`}`,
    unpaid: (count) => `${count} aún deben pagar`,
    paid: (count) => `${count} pagaron`,
  },

  collect: 'Dónde y cuándo lo recogen los miembros',
  collectAt: 'Dónde recoger',
  presentPrice: (price) => `Si todos encargan lo que pidieron, cuesta ${price}.`,
  onPaper,
  heldBack: {
    why: (members, quantity, tooLow, most) =>
      `${members} miembro${s(members)} pidi${members === 1 ? 'ó' : 'eron'} ${quantity}, pero ${tooLow} de ellos paga${tooLow === 1 ? '' : 'n'} como máximo ${most}. El precio es más alto: sus pedidos no cuentan, y lo que queda no alcanza para hacer la compra.`,
    now: (price) =>
      `Pregúnteles si aceptan pagar como máximo ${price}. Después anote otra vez sus pedidos, en «Respuestas de una reunión».`,
    next: (price) => `Si aceptan pagar como máximo ${price}, puede abrir la compra de nuevo, y todos vuelven a pedir.`,
  },
  aboveReserve: (excess, reserve) =>
    `La asociación pagaría ${excess}. Su reserva libre es de ${reserve}. Lo que la reserva no cubre es una pérdida de la asociación.`,
  next: 'Ahora',
  unconfirmed: (count) =>
    count === 1
      ? 'Una respuesta en papel todavía espera a una segunda persona. Si la compra se hace ahora, no cuenta.'
      : `${count} respuestas en papel todavía esperan a una segunda persona. Si la compra se hace ahora, no cuentan.`,
  toInvite: (count) => `${count} miembro${s(count)} aún sin invitar`,
  firm: 'Miembro',
  takes: (unit) => `Compra, ${unit}`,
  most: (per) => `Como máximo, ${per}`,
  from: (unit) => `Desde esta cantidad, ${unit}`,
  source: 'De dónde es el precio',
  quotedOn: 'Precio del día',
  paper: 'Foto o PDF',
  supplier: 'Proveedor',
  offer: 'Oferta',
  whyThis: 'Por qué, si otra cuesta menos',
  conflict: {
    of: (name) => `${name} tiene un interés en un proveedor y no participa en la elección.`,
    end: 'No es así, o ya no',
  },
  exchange: {
    pricesIn: 'Precios en',
    rate: (one, own) => `1 ${one} cuesta, ${own}`,
    source: 'De dónde es el cambio',
    on: 'Fecha del cambio',
    correct: 'Corregir el cambio',
  },
  freight: (currency) => `Flete, ${currency}`,
  goods: (currency) => `Mercancía, ${currency}`,
  expiresAt: 'Vale hasta el',
  came: (unit) => `Entregado, ${unit}`,
  noteNumber: 'Número de la nota de entrega',
  accepted: (unit) => `Bueno, ${unit}`,
  rejected: (unit) => `No bueno, ${unit}`,
  rejectionReasons: {
    DAMAGED: 'Dañado',
    WRONG_SPECIFICATION: 'No es lo pedido',
    QUALITY: 'Mala calidad',
    SHORT_WEIGHT: 'Falta peso',
    OTHER: 'Otra cosa',
  },
  invoiceNumber: 'Número de factura',
  keepNumber: (number) =>
    `Por un reclamo, un miembro debe otro monto por la factura ${number}, que se anuló. Si esta factura la reemplaza, escriba el mismo número, para que ese monto siga valiendo. Si tiene otro número, el miembro puede reclamar por el monto nuevo.`,
  steps: {
    inviteEnterprises: { title: 'Invitar a los miembros', go: 'Invitarlos' },
    registerSupplier: { title: 'Añadir un proveedor', help: 'Una oferta es siempre de un proveedor.' },
    closeDemand: {
      title: 'No recibir más respuestas',
      go: 'No recibir más respuestas',
      help: 'Después, los miembros ya no pueden decir cuánto necesitan. Sucede solo en el último día.',
    },
    declareBaseline: {
      title: 'Lo que cuesta comprar solo',
      help: 'Lo que un miembro paga sin los demás, según la cantidad. Otra persona lo verifica, antes de cualquier oferta.',
    },
    recordOffer: { title: 'Añadir una oferta' },
    inviteSuppliers: {
      title: 'Pedir ofertas selladas',
      go: 'Preparar la invitación',
      help: 'Para compras grandes. Otra persona da su acuerdo, y luego cada uno envía a cada proveedor la mitad de su enlace. Nadie lee una oferta antes de que dos personas las abran.',
    },
    answerBidder: {
      title: 'Responder la pregunta de un proveedor',
      go: 'Decirlo a todos',
      help: 'La leen todos los proveedores invitados, sin nombre.',
    },
    recordLinksSent: {
      title: 'Enviar los enlaces a los proveedores',
      go: 'Ya los envié',
      help: 'Los botones junto a sus nombres abren el mensaje. Cada proveedor necesita las dos mitades de su enlace, de dos personas.',
    },
    remindSuppliers: {
      title: 'Recordar el plazo a los proveedores',
      go: 'Ya lo hice',
      help: 'El plazo está cerca. Los botones junto a sus nombres abren el mensaje.',
    },
    openBids: {
      title: 'Abrir las ofertas',
      go: 'Abrirlas',
      help: 'Hacen falta dos personas. La segunda las abre todas. Si hay ofertas en papel, añádalas antes: una persona escribe lo que dice el papel y otra lo compara.',
    },
    withdrawInvitation: { title: 'Retirar la invitación', go: 'Retirarla', help: 'Nadie leerá nunca las ofertas.' },
    awardDirectly: {
      title: 'Elegir una oferta',
      go: 'Proponerla',
      help: 'Cuenta cuando otra persona está de acuerdo.',
    },
    withdrawAward: {
      title: 'El proveedor no va a entregar',
      go: 'Proponer la siguiente oferta',
      help: 'Los miembros siguen comprando, salvo aquellos para quienes el nuevo precio es demasiado alto.',
    },
    stateConflictOfInterest: {
      title: 'Tengo un interés en un proveedor',
      go: 'Dejar la elección a los demás',
      help: 'Por ejemplo, es de un pariente. Ya no podrá elegir ofertas aquí.',
    },
    confirmPurchase: {
      title: 'Confirmar que la compra se hace',
      go: 'Se hace',
      help: 'Después nadie puede cambiar la cantidad.',
    },
    leaveOutUnpaid: {
      title: 'Dejar fuera a quien no pagó',
      go: 'Dejarlos fuera',
      help: 'Mire primero si todos los pagos del banco están anotados. Los demás pueden responder si su precio sube demasiado.',
    },
    cancelBulkPurchase: { title: 'Anular', go: 'Anular' },
    recordDelivery: { title: 'Entrega', help: 'Después otra persona la revisa.' },
    inspectDelivery: { title: 'Revisar la entrega', go: 'Revisado' },
    declareDeliveryComplete: {
      title: 'Ya no llegará nada más',
      go: 'Ya no llegará nada más',
      help: 'Lo que llegó se reparte.',
    },
    absorbExcessCost: {
      title: 'La factura supera los precios máximos de los miembros',
      go: 'La asociación paga el resto',
      help: 'Los miembros pagan sus precios máximos.',
    },
    recordInvoice: { title: 'La factura del proveedor' },
    voidInvoice: { title: 'Una factura está mal', go: 'Anularla', help: 'Ya nadie la debe.' },
  },
  offerCosts: {
    title: (quantity) => `Lo que cuestan ${quantity} con transporte y gastos`,
    alone: 'Si cada miembro compra solo',
    tooLittle: 'Los miembros piden menos que el pedido mínimo',
    atHalf: (price) => `${price} por la mitad de la cantidad`,
    atDouble: (price) => `${price} por el doble de la cantidad`,
    dearerThan: (other) => (chosen, more) =>
      `Se propuso la oferta de ${chosen}. Cuesta ${more} más que la de ${other}.`,
    dearerThanAlone: (chosen, more) => `Se propuso la oferta de ${chosen}. Cuesta ${more} más que comprar solo.`,
  },
  order: {
    title: (supplier) => `Enviar el pedido a ${supplier}`,
    help: 'Los miembros ya no pueden cambiar su pedido. Nada se envía solo al proveedor: envíele este texto.',
    text: 'El pedido',
    message: (supplier, association, goods) =>
      `Hola, ${supplier}: ${association} pide:\n${goods}\nPor favor, confirme el pedido y diga cuándo lo entrega.`,
  },
  record: {
    title: 'Hasta ahora',
    from: (quantity) => `desde ${quantity}`,
    invoice: (number) => `Factura ${number}`,
    waits: 'espera a otra persona',
    shared: 'repartida entre los miembros',
    notShared: 'aún sin repartir',
    came: (day) => `Llegó el ${day}`,
    accepted: (amount) => `${amount} buenos`,
    notInspected: 'aún sin revisar',
    ordered: (supplier) => `Pedido: ${supplier}`,
    awarded: (supplier) => `Elegido: ${supplier}`,
    proposed: (supplier) => `Propuesto: ${supplier}`,
    offer: (supplier) => `Oferta: ${supplier}`,
    until: (day) => `hasta el ${day}`,
    baseline: { DECLARED: 'Aún sin verificar', VERIFIED: 'Verificado' },
  },
  open: {
    title: 'Comprar algo juntos',
    name: 'Nombre',
    cluster: 'Para qué grupo',
    item: 'Qué, exactamente',
    unit: 'Unidad, como kg',
    decimals: 'Cantidades en pasos de',
    least: 'La compra se hace desde',
    packSize: 'Tamaño de un paquete en la misma unidad, si hay paquetes',
    members: 'Miembros, al menos',
    demandUntil: 'Los miembros dicen cuánto hasta el',
    commitUntil: 'Encargan hasta el',
    payBefore: 'Los miembros pagan antes del pedido',
    shares: { '': 'nada', 0.25: 'un cuarto', 0.5: 'la mitad', '1.0': 'todo' },
    payBeforeUntil: 'Lo pagan hasta el',
    go: 'Abrir',
  },
};
