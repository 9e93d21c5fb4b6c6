// The layout of the page.
import { useEffect } from 'preact/hooks';
import { City } from './city';
import { Feed } from './feed';
import { Header } from './header';
import { Links } from './links';
import { Members, UnknownMembers } from './members';
import { Plots } from './plots';
import { connection, status } from './state';

/** Shown while there is no group, or while the node is not a member. */
function Waiting() {
  const { state, progress, trouble } = status.value!.node;
  return (
    <section aria-label="State">
      <p>{state === 'founding' ? `This node has ${progress}` : progress}</p>
      {trouble !== undefined && <p class="bad">{trouble}</p>}
    </section>
  );
}

export function App() {
  const now = status.value;
  const group = now?.node.group;
  useEffect(() => {
    if (group !== undefined) document.title = `${group} · bellwether, live`;
  }, [group]);
  return (
    <>
      <Header />
      <main>
        <div class="overview">
          {now?.members !== undefined && <Group />}
          {now?.members === undefined && connection.value === 'live' && <Waiting />}
        </div>
        <Feed />
      </main>
    </>
  );
}

/** Without word from the node, only the plots stay: they have a time axis. */
function Group() {
  const isLive = connection.value === 'live';
  return (
    <>
      {isLive ? <Members /> : <UnknownMembers />}
      {isLive && <City />}
      <Plots />
      {isLive && <Links />}
    </>
  );
}
