// The top of the page: whether the group can serve, and whose view this is.
import type { JSX } from 'preact';
import { CityButtons } from './buttons';
import { connection, heard, status, type Connection } from './state';
import { clock, span } from './words';

const connectionWords: Record<Connection, string> = {
  connecting: 'connecting …',
  live: 'live',
  silent: 'silent, waiting',
  lost: 'lost, trying again',
};

/** The first line, and its class. */
function verdict(): [string, 'good' | 'bad' | 'unknown'] {
  const last = status.value;
  if (last === null) return [connection.value === 'connecting' ? 'asking the node …' : 'no answer yet', 'unknown'];
  if (connection.value === 'live') return [last.condition.verdict, last.condition.can_serve ? 'good' : 'bad'];
  const silence = `nothing heard from ${last.node.node.name} since ${clock(heard.value)}`;
  return [`${silence}, so the state of the group is unknown`, 'unknown'];
}

function Viewpoint(): JSX.Element {
  if (status.value === null) return <h1>bellwether</h1>;
  const { node, condition } = status.value;
  if (connection.value !== 'live') return <h1>Group {node.group}</h1>;
  return (
    <>
      <h1>
        Group {node.group}
        <span class="quiet">
          {' '}
          as {node.node.name} sees it · up {span(Math.floor(node.uptime_ms / 1000) * 1000)}
        </span>
      </h1>
      {condition.advice.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </>
  );
}

export function Header(): JSX.Element {
  const [text, kind] = verdict();
  return (
    <header>
      <div class="headline">
        <p class={`verdict ${kind}`} role="status">
          {text}
        </p>
        <div class="viewpoint">
          <Viewpoint />
        </div>
      </div>
      <CityButtons />
      <p class={`connection ${connection.value}`}>
        <span aria-hidden="true">{connection.value === 'live' ? '●' : '○'}</span> {connectionWords[connection.value]}
      </p>
    </header>
  );
}
