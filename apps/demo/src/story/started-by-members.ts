// A receipt that an oil presser splits, and a purchase that it suggests.

/** Four members share it equally. Without a shop price, it saves nothing. */
export const truck = {
  title: 'Truck to the feed market',
  partyName: 'Sheger Transport',
  paid: { amount: '960', currency: 'ETB' },
  share: { amount: '240', currency: 'ETB' },
  payTo: 'Cooperative Bank 1000 7788 1234',
};

export const causticSoda = {
  kind: 'PURCHASE',
  text: 'caustic soda',
  quantity: { value: '50', unit: 'kg' },
  answers: ['75', '25', '100', '40'],
};
