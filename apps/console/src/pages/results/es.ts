import type { results as english } from './en';

export const results: typeof english = {
  title: 'Resultados',
  saved: 'Ahorrado actuando juntos',
  action: 'Acción conjunta',
  alone: 'Por separado',
  together: 'Juntos',
  saving: 'Ahorrado',
  savingOrGain: 'Ahorrado o ganado',
  open: 'Aún sin pagar',
  all: 'Todo',
  currency: 'Moneda',
  basis: 'Comparación',
  bases: {
    STANDALONE: 'Frente al precio por separado',
    LAST_PAID: 'Frente al último precio pagado',
    WEIGHTED_AVG: 'Frente al precio medio pagado en un año',
    HIRE_RATE: 'Frente a alquilar en otro lugar',
    GATE_PRICE: 'Frente a lo que pagan los comerciantes en la finca',
  },
  apart: 'Cada comparación y cada moneda tiene su propio total.',
  sale: {
    saved: 'Ganado al vender juntos',
    alone: 'Ingreso por separado',
    together: 'Ingreso juntos',
    saving: 'Ingreso adicional',
  },
};
