// The quality mark of the shoemakers.
export const criteria = {
  title: 'Made in the Medina',
  requirements:
    'Leather from Senegal, soles that are sewn or hold a year, and a pair that breaks sooner is mended for nothing.',
  years: 3,
};

export const products = ['Sandals', 'Babouches'];

/** The results of the inspections. */
export const markAuditResults = {
  good: { subject: 'APPLICATION', passed: true, findings: 'Ten pairs of each, all good.' },
  loose: { subject: 'LICENCE', passed: false, findings: 'Soles of three pairs came off within a month.' },
  mended: { subject: 'LICENCE', passed: true, findings: 'Ten new pairs, all sewn.' },
} as const;
