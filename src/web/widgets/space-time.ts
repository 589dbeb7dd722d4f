import { type ClusterModel, type Mark, stateWords } from '../../observe/model/cluster-model.ts';
import { signOf } from '../../observe/model/node-sign.ts';
import type { NodeView } from '../../observe/model/node-view.ts';
import { isLost, isPending, type MessageEvent } from '../../systems/events.ts';
import { Streaks } from '../../systems/streaks.ts';
import { drawCross, drawSign, SIGN_RADIUS, type SignColors } from './sign-drawing.ts';

const LANE_PX = 40;
const TOP_PX = 18;
const BOTTOM_PX = 18;
const NAMES_PX = 88;
/** The room that a time below the axis needs. */
const TIME_LABEL_PX = 48;
const COUNT_PX = 30;
/**
 * The maximum number of arrows. With more, the diagram is unreadable, and drawing takes CPU time from the
 * cluster.
 */
const MAX_ARROWS = 1_200;

/** Up to this many failures in a row on a link get an arrow each, so that a few retries can be told apart. */
const MAX_UNFOLDED = 4;

type Status = NodeView['status'];

/** The states that a node's line can show, and the likely state before each. */
const BEFORE: Partial<Record<Mark['kind'], Status>> = {
  exited: 'running',
  paused: 'running',
  absent: 'running',
  running: 'exited',
};

/** Turns epoch ms, or the name of a node, into a position on the canvas, px. */
type Scale<Value> = (value: Value) => number;
type Point = [number, number];

/**
 * Draws nodes as lines, messages as arrows, and faults and deaths as marks, with time running to the right.
 * Nothing depends on color alone: requests are solid, responses are dashed, and lost messages end in a cross.
 */
export class SpaceTime {
  readonly #canvas: HTMLCanvasElement;
  readonly #context: CanvasRenderingContext2D;
  readonly #windowMs: number;
  readonly #clients: readonly string[];
  #colors!: SignColors & Record<'text' | 'faint' | 'line' | 'wrong', string>;
  #font = '';

  /**
   * @param windowMs how much of the past it shows, ms
   * @param clients those that have a line even while they say nothing
   */
  constructor(canvas: HTMLCanvasElement, windowMs: number, clients: readonly string[]) {
    this.#windowMs = windowMs;
    this.#clients = clients;
    this.#canvas = canvas;
    this.#context = canvas.getContext('2d')!;
  }

  #readStyle(): void {
    const style = getComputedStyle(this.#canvas);
    const read = (name: string) => style.getPropertyValue(name).trim();
    this.#colors = {
      text: read('--fg'),
      faint: read('--muted'),
      line: read('--dsc-line'),
      wrong: read('--dsc-wrong'),
      leader: read('--leader'),
      outline: read('--leader-outline'),
      follower: read('--follower'),
      dead: read('--dead'),
      cut: read('--cut'),
    };
    this.#font = `12px ${style.fontFamily}`;
  }

  /**
   * @param model the nodes, messages, and marks to draw
   * @param now the time at the right edge, epoch ms
   */
  draw(model: ClusterModel, now: number): void {
    const lanes = this.#lanes(model, now);
    const width = this.#canvas.clientWidth;
    const height = TOP_PX + lanes.length * LANE_PX + BOTTOM_PX;
    if (width === 0) return;
    this.#readStyle();
    this.#fit(width, height);
    const context = this.#context;
    context.clearRect(0, 0, width, height);
    context.font = this.#font;
    const scale = (width - NAMES_PX - 12) / this.#windowMs;
    const x = (at: number) => NAMES_PX + (at - (now - this.#windowMs)) * scale;
    const y = (name: string) => TOP_PX + (lanes.indexOf(name) + 0.5) * LANE_PX;
    this.#axis(now, x, height);
    for (const name of lanes) this.#lane(model, name, y(name), x, now);
    context.save();
    context.beginPath();
    context.rect(NAMES_PX, 0, x(now) - NAMES_PX, height);
    context.clip();
    const seen = model.messages.filter(({ sentAt, respondedAt, dueAt, from, to }) => {
      const visible =
        Math.max(respondedAt ?? sentAt, dueAt ?? sentAt) > now - this.#windowMs && sentAt <= now;
      return visible && lanes.includes(from) && lanes.includes(to);
    });
    const every = Math.ceil(seen.length / (MAX_ARROWS / 2));
    const routine = seen.filter(isPlainRoutine);
    this.#routine(
      routine.filter(({ seq }) => seq % every === 0),
      x,
      y,
    );
    const streaks = new Streaks();
    const notable = seen.filter((message) => !isPlainRoutine(message));
    // A delayed message keeps its arrow, whose slope shows the delay.
    const groups = Map.groupBy(notable, (message) => (!message.delayMs && streaks.add(message)) || message);
    for (const group of groups.values()) {
      const isFolded = group.length > MAX_UNFOLDED;
      if (isFolded) this.#repeats(group, x, y);
      for (const message of isFolded ? group.slice(0, 1) : group) {
        const isCommon = message.delayMs > 0 ? message.routine : !isHarmed(message);
        if (!isCommon || message.seq % every === 0) this.#message(message, x, y, now);
      }
    }
    context.restore();
    for (const mark of model.marks) {
      if (mark.at > now - this.#windowMs && mark.at <= now) {
        this.#mark(
          mark,
          x(mark.at),
          mark.node && lanes.includes(mark.node) ? y(mark.node) : undefined,
          height,
        );
      }
    }
  }

  #lanes(model: ClusterModel, now: number): string[] {
    const names = model.nodes.map(({ name }) => name);
    const others = new Set(this.#clients);
    for (const { sentAt, from, to } of model.messages) {
      if (sentAt < now - this.#windowMs) continue;
      for (const name of [from, to]) if (name && !names.includes(name)) others.add(name);
    }
    return [...[...others].sort().slice(0, 4), ...names];
  }

  /** Scales the canvas for high-resolution screens. */
  #fit(width: number, height: number): void {
    const ratio = Math.min(window.devicePixelRatio || 1, 2);
    const canvas = this.#canvas;
    if (canvas.width === Math.round(width * ratio) && canvas.height === Math.round(height * ratio)) return;
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round(height * ratio);
    canvas.style.height = `${height}px`;
    this.#context.setTransform(ratio, 0, 0, ratio, 0, 0);
  }

  /** Draws the time axis, in seconds before `zero` (epoch ms). */
  #axis(zero: number, x: Scale<number>, height: number): void {
    const context = this.#context;
    context.fillStyle = this.#colors.faint;
    context.strokeStyle = this.#colors.line;
    context.lineWidth = 1;
    context.textAlign = 'center';
    const marks = x(zero) - x(zero - this.#windowMs) < 6 * TIME_LABEL_PX ? 3 : 6;
    for (let ago = 0; ago <= this.#windowMs; ago += this.#windowMs / marks) {
      const at = x(zero - ago);
      if (at < NAMES_PX) break;
      context.globalAlpha = 0.5;
      stroke(context, [at, TOP_PX - 4], [at, height - BOTTOM_PX]);
      context.globalAlpha = 1;
      const seconds = Math.round(ago / 100) / 10;
      if (ago < this.#windowMs) context.fillText(ago === 0 ? '0 s' : `-${seconds} s`, at - 6, height - 4);
    }
  }

  #lane(model: ClusterModel, name: string, y: number, x: Scale<number>, now: number): void {
    const context = this.#context;
    const node = model.nodes.find((candidate) => candidate.name === name);
    const leads = node?.role === 'leader';
    const runs = !node || node.status === 'running';
    const left = 2 * SIGN_RADIUS + 6;
    context.fillStyle = this.#colors.text;
    context.textAlign = 'left';
    context.font = leads && runs ? `bold ${this.#font}` : this.#font;
    context.fillText(name, left, y - 1, NAMES_PX - left - 4);
    context.font = this.#font.replace('12px', '10.5px');
    context.fillStyle = this.#colors.faint;
    const words = node && !runs ? stateWords(node) : (node?.role ?? '');
    context.fillText(words, left, y + 12, NAMES_PX - left - 4);
    context.font = this.#font;
    if (node) drawSign(context, signOf(node, model.faults), [SIGN_RADIUS + 1, y - 5], this.#colors);
    for (const { from, to, status } of this.#stretches(model, name, now)) {
      const alive = status === 'running';
      context.setLineDash(alive ? [] : [2, 5]);
      context.strokeStyle = alive ? this.#colors.line : this.#colors.dead;
      context.lineWidth = 1.5;
      stroke(context, [Math.max(NAMES_PX, x(from)), y], [x(to), y]);
    }
    context.setLineDash([]);
    for (const { node, from, to } of model.leaderships) {
      if (node !== name || from > now || to < now - this.#windowMs) continue;
      for (const [color, width] of [
        [this.#colors.outline, 5],
        [this.#colors.leader, 3],
      ] as const) {
        context.strokeStyle = color;
        context.lineWidth = width;
        stroke(context, [Math.max(NAMES_PX, x(from)), y], [x(Math.min(to, now)), y]);
      }
    }
  }

  /** When each of the node's states began and ended, according to its marks. */
  #stretches({ marks, nodes }: ClusterModel, name: string, now: number) {
    const changes = marks.filter(({ node, kind, at }) => node === name && kind in BEFORE && at <= now);
    const node = nodes.find((candidate) => candidate.name === name);
    let last = {
      from: now - this.#windowMs,
      to: now,
      status: changes[0] ? BEFORE[changes[0].kind] : (node?.status ?? 'running'),
    };
    const stretches = [last];
    for (const { at, kind } of changes) {
      const status = kind as Status;
      if (at < last.from) last.status = status;
      else {
        last.to = at;
        last = { from: at, to: now, status };
        stretches.push(last);
      }
    }
    return stretches;
  }

  /** Draws all routine messages at once, because there are so many: faint, and without responses. */
  #routine(messages: readonly MessageEvent[], x: Scale<number>, y: Scale<string>): void {
    const context = this.#context;
    context.beginPath();
    for (const { from, to, sentAt, deliveredAt } of messages) {
      if (deliveredAt === null) continue;
      const x1 = x(sentAt);
      const y1 = y(from);
      const x2 = x(deliveredAt);
      const y2 = y(to);
      const back = y2 > y1 ? -5 : 5;
      context.moveTo(x1, y1);
      context.lineTo(x2, y2);
      context.moveTo(x2 - 2.5, y2 + back);
      context.lineTo(x2, y2);
      context.lineTo(x2 + 2.5, y2 + back);
    }
    context.globalAlpha = 0.5;
    context.lineWidth = 1;
    context.strokeStyle = this.#colors.follower;
    context.stroke();
    context.globalAlpha = 1;
  }

  #message(message: MessageEvent, x: Scale<number>, y: Scale<string>, now: number): void {
    const context = this.#context;
    const { from, to, sentAt, deliveredAt, respondedAt, returnedAt, dueAt, outcome } = message;
    const harmed = isHarmed(message);
    context.lineWidth = message.routine && message.delayMs ? 0.4 : 1.5;
    context.strokeStyle = harmed ? this.#colors.wrong : this.#colors.follower;
    const start: Point = [x(sentAt), y(from)];
    if (deliveredAt !== null) this.#arrow(start, [x(deliveredAt), y(to)]);
    // The part of a line that's in the future is clipped. If nothing says when it arrives, it ends now.
    else if (isPending(message)) stroke(context, start, [x(dueAt ?? now), y(to)]);
    else this.#lost(start, [x(Math.max(sentAt + 60, dueAt ?? 0)), y(to)]);
    const isReturning = outcome === 'waiting' && (dueAt ?? 0) > (respondedAt ?? Infinity);
    const returnsAt = isReturning ? dueAt : returnedAt;
    if (outcome === 'response-lost') {
      const at = respondedAt ?? deliveredAt ?? sentAt;
      this.#lost([x(at), y(to)], [x(at + 60), y(from)]);
    } else if (returnsAt) {
      context.setLineDash([3, 3]);
      context.strokeStyle = harmed ? this.#colors.wrong : this.#colors.faint;
      this.#arrow([x(respondedAt ?? returnsAt), y(to)], [x(returnsAt), y(from)]);
      context.setLineDash([]);
    }
  }

  /** Draws a dot for each failure on a link, next to the receiver's line, and their count. */
  #repeats(messages: readonly MessageEvent[], x: Scale<number>, y: Scale<string>): void {
    const context = this.#context;
    const { from, to, sentAt } = messages[0]!;
    const lanes = (y(from) - y(to)) / LANE_PX;
    const level = y(to) + Math.sign(lanes) * 0.4 * LANE_PX;
    context.fillStyle = this.#colors.wrong;
    for (const message of messages) context.fillRect(x(message.sentAt) - 1, level - 1, 2, 2);
    // The counts of several senders go side by side.
    const left = x(sentAt) + Math.abs(lanes) * COUNT_PX;
    context.textAlign = 'center';
    context.fillText(`×${messages.length}`, left, (level + y(to)) / 2 + 4);
  }

  #arrow([x1, y1]: Point, [x2, y2]: Point): void {
    const context = this.#context;
    stroke(context, [x1, y1], [x2, y2]);
    const turn = Math.atan2(y2 - y1, x2 - x1);
    context.save();
    context.translate(x2, y2);
    context.rotate(turn);
    context.fillStyle = context.strokeStyle;
    context.beginPath();
    context.moveTo(0, 0);
    context.lineTo(-6, -2.5);
    context.lineTo(-6, 2.5);
    context.fill();
    context.restore();
  }

  #lost([x1, y1]: Point, [x2, y2]: Point): void {
    const context = this.#context;
    // Ends the arrow just before its destination. An arrow that ended halfway could seem to end at a node in
    // between.
    const way = 1 - (0.4 * LANE_PX) / Math.abs(y2 - y1);
    const x = x1 + (x2 - x1) * way;
    const y = y1 + (y2 - y1) * way;
    stroke(context, [x1, y1], [x, y]);
    drawCross(context, [x, y], 3);
  }

  /** @param y the position of the node's line; undefined for a mark that concerns the whole cluster */
  #mark({ kind }: Mark, x: number, y: number | undefined, height: number): void {
    const context = this.#context;
    const bad = !['leader', 'running', 'healed', 'note'].includes(kind);
    context.fillStyle = bad ? this.#colors.wrong : this.#colors.follower;
    context.strokeStyle = context.fillStyle;
    context.textAlign = 'center';
    context.lineWidth = 1.5;
    if (y === undefined) {
      context.setLineDash([4, 3]);
      stroke(context, [x, TOP_PX - 4], [x, height - BOTTOM_PX]);
      context.setLineDash([]);
      context.fillText(bad ? '⚡' : '✓', x, TOP_PX - 5);
      return;
    }
    if (kind === 'paused') {
      for (const left of [x - 4.5, x + 1.5]) context.fillRect(left, y - 6, 3, 12);
    } else if (kind === 'fault') {
      context.fillText('⚡', x, y - 8);
    } else if (bad) {
      context.lineWidth = 2.5;
      drawCross(context, [x, y], 5);
    } else if (kind === 'leader') {
      drawSign(context, { role: 'leader', cut: false }, [x, y], this.#colors);
    } else {
      context.beginPath();
      context.arc(x, y, 5, 0, 2 * Math.PI);
      context.fill();
      if (kind === 'running') context.fillText('▲', x, y - 8);
    }
  }
}

function isHarmed(message: MessageEvent): boolean {
  return message.faults.length > 0 || isLost(message);
}

function isPlainRoutine(message: MessageEvent): boolean {
  return message.routine && !isHarmed(message);
}

function stroke(context: CanvasRenderingContext2D, [x1, y1]: Point, [x2, y2]: Point): void {
  context.beginPath();
  context.moveTo(x1, y1);
  context.lineTo(x2, y2);
  context.stroke();
}
