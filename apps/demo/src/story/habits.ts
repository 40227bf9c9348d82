// How the oil pressers differ: who stays out, who pays late, who defaults and who leaves.

/** These members are invited to each purchase, and never order. */
export const bystanders = ['Hamle Oil', 'Sidist Oil', 'Yekatit Press', 'Zuquala Oil'];

/**
 * How many days after the due date a member pays its first, second, third … bill. Infinity means never. All other bills
 * are paid on time.
 */
export const daysLate: Readonly<Record<string, readonly number[]>> = {
  'Chora Seed and Oil': [12, 20, 6, 25, 14, 0, 18, 9],
  'Meskel Flower Oil': [0, 5, 0, 11],
  'Atse Road Oil': [0, 0, 8, 0, 0, 3],
  'Bole Edible Oil': [0, 0, 0, 0, 4],
  'Dire Oil Press': [16],
  'Kolfe Seed Oil': [0, 22, 7],
  'Rift Oil Press': [0, 0, 10],
  'Lega Oil Press': [0, 9, 21, Infinity],
  // These two are weavers.
  'Amara Cotton': [9, 4],
  'Kogo Cloth': [15],
};

/** This member pays later and later, leaves its fourth bill unpaid, and orders nothing after that. */
export const defaulter = 'Lega Oil Press';

export const leaver = {
  name: 'Piazza Press',
  at: '2025-11-20T06:00:00.000Z',
  reason: 'The owner retired and sold the press.',
};

export const auditor = { name: 'Hirut Mamo', purpose: 'The yearly audit for the general meeting' };

/** These neighbours form a network. They elect the first member's delegate to order for all of them. */
export const network = {
  name: 'Presses of Kaliti',
  members: ['Kaliti Press', 'Kebena Oil', 'Lalibela Oil', 'Meda Oil', 'Mojo Road Oil', 'Saris Oil'],
};
