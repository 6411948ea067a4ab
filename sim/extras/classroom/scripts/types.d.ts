/** The JSON that `sim/extras/classroom/session.py` sends to the pages. */

export type Phase = "lobby" | "decide" | "result" | "debrief";

/** Fields that any response may have. */
export interface ServerResponse {
  /** Why the server rejected the request. */
  refused?: string;
  /** The key of the seat, in response to a request to join. */
  key?: string;
}

/** A country or great power that a group can play. */
export interface Role {
  /** Country code. */
  seat: string;
  name: string;
  goal: string;
  /** Names of the score components. */
  bars: string[];
  /** The component that counts twice. */
  double: string;
  power: boolean;
}

export interface Seat extends Role {
  taken: boolean;
  /** Whether the group's phone has stopped polling. */
  asleep: boolean;
  /** Whether a phone can take the seat without its key. */
  available: boolean;
  decided: boolean;
}

export interface Card {
  /** Identifier of the card. */
  card: string;
  title: string;
  text?: string;
  /** Set if the card needs a seat that nobody plays. */
  warning?: string;
}

export interface Headline {
  text: string;
  why?: string;
}

/** What every page is told about the game. */
export interface GameView extends ServerResponse {
  /** Changes whenever the view does. */
  version: string;
  phase: Phase;
  /** Zero-based index of the round. */
  round: number;
  rounds: number;
  /** First and last year of the round. */
  years: [number, number];
  /** Seconds left to decide. */
  left: number | null;
  event: { title: string; text: string };
  standing?: string;
  seats: Seat[];
  /** Present once the round is closed. */
  headlines: Headline[];
  /** What each seat did. Present once the round is closed. */
  said: { seat: string; said: string; played: boolean }[];
}

/** The effect on a seat of a card that a great power holds. */
export interface PowerCardEffect {
  seat: string;
  title: string;
  when?: string;
  points: number;
}

export interface Advice {
  /** Identifier of the recommended card. */
  best: string;
  because: string;
  deal?: string;
  /** Points per score component, by card. */
  cards: Record<string, number[]>;
  others: PowerCardEffect[];
}

export interface OwnRole extends Role {
  key: string;
}

export interface PhoneView extends GameView {
  /** Missing until the phone has a seat. */
  own?: OwnRole;
  cards: Card[];
  chosen: string | null;
  advice?: Advice | null;
  /** Points a year ahead of the model in the same seat. */
  lead?: number | null;
}

export interface ProjectorView extends GameView {
  /** Posture by country code. */
  map: Record<string, string>;
  address: string;
  /** QR code of the address, as SVG. */
  qr?: string;
}

export interface TeacherSeat extends Seat {
  key: string;
  chosen: string | null;
  cards: Card[];
}

export interface TeacherView extends GameView {
  seats: TeacherSeat[];
  /** How a game that was opened from a file may differ from the one that the class played. */
  notices: string[];
  /** Whether the advice or the debrief has been computed. */
  ready: boolean;
  /** URL that the projector shows to the phones. */
  address: string;
  /** Description of each URL that can be shown instead, by URL. */
  addresses: Record<string, string>;
  /** Whether no phone has joined although some are expected by now. */
  unreached: boolean;
  /** URL of the projector's page. */
  projector: string;
}

/** A card as it is sent to the server. */
export interface Decision {
  key: string;
  round: number;
  card: string;
}

/** Content of an element. Empty values are skipped, so `condition && element` can be used. */
export type Child = Node | string | false | null | undefined | Child[];
