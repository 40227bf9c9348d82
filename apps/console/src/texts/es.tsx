import { money } from '../pages/account/es';
import { purchase } from '../pages/bulk-purchase/es';
import { campaign } from '../pages/campaign/es';
import { dispute } from '../pages/dispute/es';
import { equipment } from '../pages/shared-asset/es';
import { meeting } from '../pages/consortium/es';
import { sale } from '../pages/joint-sale/es';
import { enter, people } from '../pages/parties/es';
import { esRefusals } from './es.refusals';
import { mark } from '../pages/quality-mark/es';
import { programme } from '../pages/programme/es';
import { results } from '../pages/results/es';
import { tender } from '../pages/tender/es';
import { refusalIn } from './refusals';
import type { Texts } from './en';
import { spanishPlural as s } from './plural';

export const es: Texts = {
  itself: 'Español',
  locale: 'es-419',
  toPage: 'Ir a la página',
  main: 'Principal',
  tabs: { home: 'Inicio', purchases: 'Compras', equipment: 'Equipo', money: 'Dinero' },
  roles: {
    COORDINATOR: 'coordinación',
    TREASURER: 'tesorería',
    INSPECTOR: 'inspección',
    VERIFIER: 'verificación',
    MEDIATOR: 'mediación',
    AWARD_COMMITTEE: 'comité de adjudicación',
    COMMISSION: 'comisión',
    CDA: 'agente de desarrollo',
    AUDITOR: 'auditoría',
    PROGRAMME: 'programa',
  },
  leave: 'Cerrar sesión',
  leaveAll: 'Cerrar sesión en todas partes',
  notThere: 'Aquí no hay nada que usted pueda ver',
  noRole: 'Por el momento no tiene ninguna función en esta asociación. Pregunte a quien la coordina.',
  erased: '(nombre borrado)',
  writeDown: 'Guardar',
  asWhom: 'En nombre de quién',
  reason: 'Por qué',
  download: 'Guardar esta lista:',
  asOf: (day, time) => `Sin conexión. Así estaba el ${day} a las ${time}.`,
  daysLeft: (days) =>
    days < 0 ? 'plazo vencido' : days === 0 ? 'último día' : `${days === 1 ? 'queda' : 'quedan'} ${days} día${s(days)}`,
  perUnit: (currency, unit) => `${currency} por ${unit}`,
  refusal: refusalIn(esRefusals),

  money,

  day: {
    title: 'Mi día',
    others: 'Esperan a otros',
    nothing: 'Nada espera a otros',
    since: (day) => `desde el ${day}`,
    tasks: (count) => (count === 0 ? 'Nada le espera' : `${count} tarea${s(count)} para usted`),
    another: 'Entrar en otra asociación',
    totals: 'Totales de un trimestre',
    quarter: 'Un día del trimestre',
    rate: (one, other) => `1 ${one} en ${other}`,
    noTotals: 'No hay totales. El trimestre debe haber terminado y al menos tres miembros deben haber participado.',
  },

  decide: {
    title: {
      AWARD: '¿Tomar esta oferta?',
      BASELINE: '¿Es esto lo que cuesta comprar solo?',
      BOOKING: '¿Pueden tenerlo?',
      MARK: '¿Se hace lo que pide la revisión?',
      BUDGET: '¿Es esto lo que puede gastar?',
      DISPUTE: '¿Termina así el reclamo?',
      GAIN: '¿Es esto lo que ganaron?',
      COST: '¿Es esto lo que costó?',
      INVOICE: 'Esta factura no es lo acordado. ¿Pagarla de todos modos?',
      PAYMENT: '¿Es correcto este pago?',
      PAYMENT_ACCOUNT: '¿Los miembros pagan a esta cuenta?',
      STAGE: '¿Se ha alcanzado esta etapa?',
      SURPLUS: '¿Repartir esto?',
      TENDER: '¿Invitar a estos proveedores a ofertar?',
      RULES: '¿Pedir ofertas selladas solo por encima de este importe? Cero quiere decir nunca.',
      SIGN_IN: '¿Entregar estos códigos?',
      VOTE_COUNT: '¿Es así como votaron?',
      ROLE: '¿Pueden tener este cargo?',
      CONTACT: '¿Es su número o su correo?',
      LOGIN: '¿Es así como entra?',
      MANDATE: '¿Pueden hablar por esta empresa?',
      NETWORK: '¿Así decidió la red?',
      WORD: '¿Es esto lo que dice el papel?',
    },
    yes: {
      AWARD: 'Tomarla',
      BASELINE: 'Lo es',
      BOOKING: 'Pueden',
      MARK: 'Se hace',
      BUDGET: 'Lo es',
      DISPUTE: 'Así es',
      GAIN: 'Lo es',
      COST: 'Lo es',
      INVOICE: 'Pagarla',
      PAYMENT: 'Es correcto',
      PAYMENT_ACCOUNT: 'Sí',
      STAGE: 'Así es',
      SURPLUS: 'Repartirlo',
      TENDER: 'Invitarlos',
      RULES: 'Sí',
      SIGN_IN: 'Entregarlos',
      VOTE_COUNT: 'Así es',
      ROLE: 'Pueden',
      CONTACT: 'Así es',
      LOGIN: 'Así es',
      MANDATE: 'Pueden',
      NETWORK: 'Así es',
      WORD: 'Así es',
    },
    scopes: { COMMIT: 'hace pedidos', BOOK: 'reserva', PLEDGE: 'promete dinero', VOTE: 'vota' },
    said: {
      MakeCommitment: 'compra',
      WithdrawFromPurchase: 'retira su pedido',
      PromiseToSell: 'promete',
      RecordSaleDelivery: 'entregó',
      ExcuseSalePromise: 'perdió su cosecha',
      Pledge: 'da dinero',
      WithdrawPledge: 'retira su promesa',
      TransferShare: 'cede su parte',
      JoinRun: 'se une',
      RequestBooking: 'reserva',
      RequestRecurringBooking: 'reserva con regularidad',
      ConfirmBooking: 'toma su reserva',
      CorrectUse: 'tuvo la máquina a otra hora',
      AgreeToShareTransfer: 'acepta la venta',
      LeaveConsortium: 'se va',
      SignStatutes: 'firmó los estatutos',
      GiveProxy: 'deja que alguien vote por ella',
      CastBallot: 'votó',
      CORRECTED: 'en su lugar',
      EXCUSED: 'no tuvo la culpa',
      STANDS: 'todo queda como estaba',
      GRANT: 'dar el sello',
      SUSPEND: 'suspender el sello',
      RESTORE: 'el sello vuelve a estar vigente',
      REVOKE: 'retirar el sello',
    },
    no: 'No',
    atMost: (price) => `como máximo ${price}`,
    paper: 'Ver el papel',
    by: (name, day) => `Lo propuso ${name} el ${day}.`,
    replaced: {
      times: (times) => `Anotado actualmente: ${times}.`,
      bill: (before, after) => `La factura pasa de ${before} a ${after}.`,
    },
    rejectedPapers: 'Anotado a partir de un papel y rechazado por otra persona',
  },

  why: {
    stayed: (firm) => `${firm} ahorró`,
    alone: 'Solo',
    paid: 'Pagado',
    left: 'Ahorrado',
    source: (amount, source, day) => `${amount}, según: ${source}, ${day}, antes de cualquier oferta.`,
    verified: (name) => `Verificado por ${name}.`,
    kinds: {
      GOODS: 'La mercancía',
      FREIGHT: 'Nuestra parte del flete',
      DUTY: 'Nuestra parte de la aduana',
      INSURANCE: 'Nuestra parte del seguro',
      FEE: 'Nuestra parte de la cuota',
      OTHER: 'Nuestra parte de otros costos',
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
      day: 'Día',
      what: 'Movimiento',
      action: 'Acción conjunta',
      amount: 'Monto',
      balance: 'Saldo',
      stage: 'Etapa',
    },
    receipt: 'Recibo',
    statement: 'Estado de cuenta',
    from: 'Desde',
    until: 'Hasta',
    these: 'Mostrar estos días',
    more: 'Hay más de lo que cabe aquí. Elija menos días.',
    signed: 'Firmado por quien dirigió la asamblea',
    seal: 'Guarde este papel. Con él puede pedir que se compruebe que nadie cambió después nuestros registros.',
    covers: (entry) => `Es el número ${entry} en nuestros registros.`,
  },

  people,

  home: {
    nothing: 'Nada que hacer',
    waits: 'Espera',
    look: 'Mirar',
    confirm: (count) => `Confirmar ${count} pago${s(count)}`,
    takeBack: (count) => `Confirmar la anulación de ${count} pago${s(count)}`,
    refund: (count) => `Pagar ${count} reembolso${s(count)}`,
    pay: (amount) => `Pagar ${amount}`,
    payTo: (amount, supplier) => `Pagar ${amount} a ${supplier}`,
    how: 'Ver cómo',
    say: 'Decir cuánto',
    price: 'Ver mi precio',
    enter: 'Anotar lo que se pagó',
    book: 'Confirmar la reserva',
    vote: 'Votar',
    saved: (firm) => `${firm} ahorró actuando juntos`,
    brought: {
      HIRE_RATE: 'Ahorrado al compartir en vez de alquilar:',
      GATE_PRICE: 'Ganado al vender juntos:',
      CAMPAIGN_SALES: 'Vendido gracias a presentarnos juntos, según nosotros:',
    },
    notYet: 'Lo que ahorramos se ve aquí después de la primera compra',
    paid: 'pagado',
    stayed: 'ahorrado',
    nothingToPay: 'Nada que pagar',
    onTime: (kept, all) => `${kept} de ${all} pagos a tiempo.`,
  },

  mark,

  message: {
    subject: (association) => `${association}: algo le espera`,
    bill: 'Su factura',
    payTo: (supplier) => `Pagar a ${supplier}`,
    became: {
      GOES_AHEAD: 'Sigue adelante',
      FAILED: 'No sigue adelante',
      CANCELLED: 'Se canceló',
      PASSED: 'Se aprobó en la votación',
      REJECTED: 'No se aprobó en la votación',
      COUNTED: 'Los votos están contados',
    },
    pay: 'Por pagar',
    until: (day) => `hasta el ${day}`,
    stop: 'No recibir más mensajes',
    title: 'Mensajes',
    /** Each key names the channels that are switched off. */
    by: {
      'PHONE EMAIL': 'No más mensajes',
      EMAIL: 'Solo por teléfono',
      PHONE: 'Solo por correo electrónico',
      '': 'Por teléfono o correo electrónico',
    },
    hour: 'Mensaje diario a las',
    enter: (association) => `Entrar en ${association}`,
  },

  enter,

  purchase,
};
