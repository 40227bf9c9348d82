import type { Generated } from 'kysely';
import { articleCount } from '../baskets';

/** The tables as the query builder sees them. PostgreSQL's exact numbers are read as text. */
export interface Tables {
  purchases: {
    number: number;
    id: string;
    title: string;
    phase: string;
    item: string;
    unit: string;
    unit_decimals: number;
    currency: string;
    terms_version: number;
    demand_closes_at: Date;
  };
  enterprises: { id: string; name: string };
  mandates: { person: string; enterprise_id: string };
  invitations: { purchase_id: string; enterprise_id: string };
  demands: {
    purchase_id: string;
    enterprise_id: string;
    quantity: string;
    terms_version: number;
    person: string;
    registered_at: Generated<Date>;
  };
  commitments: { purchase_id: string; enterprise_id: string; quantity: string };
  assets: { id: string; hourly: string; minimum_minutes: number; maximum_minutes: number; horizon_days: number };
  bookings: { asset_id: string; enterprise_id: string; slot: string; charge: string; person: string };
  tiers: { purchase_id: string; minimum: string; price: string };
  baselines: { purchase_id: string; minimum: string; price: string };
  articles: { price_list: string; code: string; step: string; price: string };
  rounds: { id: string; price_list: string; closes_at: Date };
  baskets: { round_id: string; enterprise_id: string; lines: string; goods: string; highest: string; person: string };
  commands: { person: string; key: string; input: string };
}

export const schema = `
  CREATE TABLE purchases (
    number int PRIMARY KEY, id text UNIQUE NOT NULL, title text NOT NULL, phase text NOT NULL, item text NOT NULL,
    unit text NOT NULL, unit_decimals int NOT NULL, currency text NOT NULL, terms_version int NOT NULL,
    demand_closes_at timestamptz NOT NULL
  );
  CREATE TABLE enterprises (id text PRIMARY KEY, name text NOT NULL);
  CREATE TABLE mandates (person text, enterprise_id text REFERENCES enterprises, PRIMARY KEY (person, enterprise_id));
  CREATE TABLE invitations (
    purchase_id text REFERENCES purchases (id), enterprise_id text REFERENCES enterprises,
    PRIMARY KEY (purchase_id, enterprise_id)
  );
  CREATE INDEX ON invitations (enterprise_id);
  CREATE TABLE demands (
    purchase_id text, enterprise_id text, quantity numeric NOT NULL, terms_version int NOT NULL, person text NOT NULL,
    registered_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (purchase_id, enterprise_id),
    FOREIGN KEY (purchase_id, enterprise_id) REFERENCES invitations
  );
  CREATE TABLE commitments (
    purchase_id text, enterprise_id text, quantity numeric NOT NULL, PRIMARY KEY (purchase_id, enterprise_id)
  );
  CREATE EXTENSION btree_gist;
  CREATE TABLE assets (
    id text PRIMARY KEY, hourly numeric NOT NULL, minimum_minutes int NOT NULL, maximum_minutes int NOT NULL,
    horizon_days int NOT NULL
  );
  CREATE TABLE bookings (
    asset_id text REFERENCES assets, enterprise_id text REFERENCES enterprises, slot tstzrange NOT NULL,
    charge numeric NOT NULL, person text NOT NULL, EXCLUDE USING gist (asset_id WITH =, slot WITH &&)
  );
  CREATE TABLE tiers (purchase_id text REFERENCES purchases (id), minimum numeric, price numeric NOT NULL);
  CREATE TABLE baselines (purchase_id text REFERENCES purchases (id), minimum numeric, price numeric NOT NULL);
  CREATE TABLE articles (
    price_list text, code text, step numeric NOT NULL, price numeric NOT NULL, PRIMARY KEY (price_list, code)
  );
  CREATE TABLE rounds (id text PRIMARY KEY, price_list text NOT NULL, closes_at timestamptz NOT NULL);
  CREATE TABLE baskets (
    round_id text REFERENCES rounds, enterprise_id text REFERENCES enterprises, lines json NOT NULL,
    goods numeric NOT NULL, highest numeric NOT NULL, person text NOT NULL, PRIMARY KEY (round_id, enterprise_id)
  );
  CREATE TABLE commands (person text, key text, input text NOT NULL, PRIMARY KEY (person, key));`;

/** The same enterprises, purchases and mandates as those of the other server. */
export const content = ({ enterprises, invited, listed }: Record<'enterprises' | 'invited' | 'listed', number>) => `
  INSERT INTO enterprises SELECT 'enterprise_' || n, 'Presser ' || n FROM generate_series(0, ${enterprises - 1}) n;
  INSERT INTO mandates SELECT 'everybody', id FROM enterprises;
  INSERT INTO mandates VALUES ('member', 'enterprise_0');
  INSERT INTO purchases SELECT n, 'purchase_' || n, 'Oilseed, round ' || n, 'POOLING', 'Niger seed', 'kg', 0, 'ETB', 1,
    '2034-01-01' FROM generate_series(0, ${invited + listed - 1}) n;
  INSERT INTO invitations SELECT p.id, e.id FROM purchases p, enterprises e WHERE p.number < ${invited};
  INSERT INTO assets SELECT 'press_' || n, 50, 60, 600, 365 FROM generate_series(0, 11) n;
  INSERT INTO purchases VALUES (${invited + listed}, 'quoted', 'Oilseed', 'POOLED', 'Niger seed', 'kg', 0, 'ETB', 1, now());
  INSERT INTO invitations SELECT 'quoted', id FROM enterprises LIMIT 30;
  INSERT INTO demands SELECT purchase_id, enterprise_id, 2000, 1, 'everybody' FROM invitations WHERE purchase_id = 'quoted';
  INSERT INTO tiers VALUES ('quoted', 1, 95), ('quoted', 50000, 90);
  INSERT INTO baselines VALUES ('quoted', 0, 100);
  INSERT INTO articles SELECT 'mill', 'A' || n, 1, n + 3.37 FROM generate_series(0, ${articleCount - 1}) n;
  INSERT INTO rounds SELECT 'round_' || n, 'mill', '2034-01-01' FROM generate_series(0, ${invited - 1}) n;
  ANALYZE;`;
