/** The SVG path of each icon, on a grid of 24 by 24. */
const paths = {
  add: 'M12 5v14M5 12h14',
  arrow: 'M4 12h16M14 6l6 6-6 6',
  audit: 'M12 3l8 3v6c0 4-3 7-8 9-5-2-8-5-8-9V6zM9 12l2 2 4-4',
  back: 'M14 7l-5 5 5 5',
  basket: 'M3 9h18l-2 11H5zM8 9l3-5M16 9l-3-5M10 13v3M14 13v3',
  bell: 'M5 17l1.5-2v-5c0-8 11-8 11 0v5l1.5 2zM10 20.5h4',
  building: 'M4 20V8l8-4v16M12 10h8v10M2 20h20M8 11v1M8 15v1M16 14v2',
  campaign: 'M4 10v4h4l10 5V5L8 10zM8 14v5M21 10v4',
  chart: 'M4 4v16h16M9 16v-4M13.5 16V8M18 16V5',
  check: 'M5 12.5l4.5 4.5L19 7',
  clock: 'M3 12a9 9 0 1018 0 9 9 0 10-18 0M12 7v5l3 2',
  cross: 'M6 6l12 12M18 6L6 18',
  down: 'M12 5v14M7 14l5 5 5-5',
  download: 'M12 4v11M7 10l5 5 5-5M5 20h14',
  equipment: 'M3 16a4 4 0 108 0 4 4 0 10-8 0M16 17.5a2.5 2.5 0 105 0 2.5 2.5 0 10-5 0M11 17h5M5 12V5h7l2 6h6v4M17 11V7',
  flag: 'M5 21V4h14l-3 4.5 3 4.5H5',
  home: 'M4 11l8-7 8 7v9h-5.5v-6h-5v6H4z',
  info: 'M3 12a9 9 0 1018 0 9 9 0 10-18 0M12 11v5M12 8h.01',
  less: 'M5 12h14',
  menu: 'M4 7h16M4 12h16M4 17h16',
  money: 'M3 6h18v12H3zM9.5 12a2.5 2.5 0 105 0 2.5 2.5 0 10-5 0M6.5 12h.01M17.5 12h.01',
  more: 'M4 12a1 1 0 102 0 1 1 0 10-2 0m7 0a1 1 0 102 0 1 1 0 10-2 0m7 0a1 1 0 102 0 1 1 0 10-2 0',
  next: 'M10 7l5 5-5 5',
  paper: 'M6 3h8l5 5v13H6zM14 3v5h5M9.5 13h6M9.5 17h4',
  people: 'M5.5 8a3.5 3.5 0 107 0 3.5 3.5 0 10-7 0M3 20c0-7 12-7 12 0M16 5c3 1 3 5 0 6M18 15c2 1 3 2 3 5',
  phone: 'M7 3h10v18H7zM11 17.5h2',
  print: 'M7 8V3h10v5M7 17H3V8h18v9h-4M7 13h10v8H7z',
  search: 'M4 10.5a6.5 6.5 0 1013 0 6.5 6.5 0 10-13 0M15.5 15.5L20 20',
  settings: 'M4 7h8M17 7h3M4 17h3M12 17h8M12 7a2.5 2.5 0 105 0 2.5 2.5 0 10-5 0M7 17a2.5 2.5 0 105 0 2.5 2.5 0 10-5 0',
  share: 'M12 15V4M8 8l4-4 4 4M5 12v8h14v-8',
  signOut: 'M10 4H5v16h5M10 12h10M16 8l4 4-4 4',
  switch: 'M8 9l4-4 4 4M8 15l4 4 4-4',
  tag: 'M4 4h8l9 9-8 8-9-9zM8.5 8.5h.01',
  tasks: 'M5 4h14v16H5zM9 12l2 2 4-4',
  truck: 'M2 6h12v10H2zM14 9h4l4 4v3h-8M5 18a2 2 0 104 0M16 18a2 2 0 104 0',
  unfold: 'M7 10l5 5 5-5',
  up: 'M12 19V5M7 10l5-5 5 5',
  warning: 'M12 4l9.5 16h-19zM12 10v4M12 17h.01',
} as const;

export type IconName = keyof typeof paths;

/** These point the other way in a right-to-left language. */
const directed: readonly IconName[] = ['arrow', 'back', 'next', 'signOut'];

/** The attribute `class` from the names that apply. */
export const classes = (...names: readonly (string | false | undefined)[]): string | undefined =>
  names.filter(Boolean).join(' ') || undefined;

/** A small picture beside a text. It never stands for the text. */
export const Icon = ({ name, tone }: { readonly name: IconName; readonly tone?: string | undefined }) => (
  <svg class={classes('icon', directed.includes(name) && 'flip', tone)} viewBox="0 0 24 24" aria-hidden="true">
    <path d={paths[name]} />
  </svg>
);
