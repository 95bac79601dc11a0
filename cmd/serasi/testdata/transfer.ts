// A transfer to a bed, written from openapi.json alone. It prints the id of the case at the destination.
import createClient from "openapi-fetch";
import type { components, paths } from "./serasi.js";

type Handoff = components["schemas"]["Handoff"];
type Said = components["schemas"]["Said"];
type Act = paths["/api/v1/handoffs/{id}/{act}"]["post"]["parameters"]["path"]["act"];
type Balai = ReturnType<typeof createClient<paths>>;

function connect(baseUrl?: string, token?: string): Balai {
  return createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${token}`, "Accept-Language": "en" } });
}

function must<T>(answer: { data?: T; error?: unknown }): T {
  if (answer.data === undefined) {
    throw new Error(JSON.stringify(answer.error));
  }
  return answer.data;
}

async function waitFor(balai: Balai, id: string, isReady: (handoff: Handoff) => boolean): Promise<Handoff> {
  for (;;) {
    const answer = await balai.GET("/api/v1/handoffs/{id}", { params: { path: { id } } });
    if (answer.response.status !== 404 && isReady(must(answer))) {
      return must(answer);
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function take(balai: Balai, id: string, act: Act, body: Said): Promise<void> {
  await waitFor(balai, id, (handoff) => handoff.actions?.includes(act) ?? false);
  must(await balai.POST("/api/v1/handoffs/{id}/{act}", { params: { path: { id, act } }, body }));
}

const sender = connect(process.env.FROM_URL, process.env.FROM_TOKEN);
const destination = connect(process.env.TO_URL, process.env.TO_TOKEN);

const opened = must(
  await sender.POST("/api/v1/cases", {
    body: { urgency: "normal", basis: "public task", claims: [{ kind: "name", value: "Paimin" }] },
  }),
);
const { id } = must(
  await sender.POST("/api/v1/cases/{id}/transfers", {
    params: { path: { id: opened.case.id } },
    body: { to: "SRK", reason: "Perlu kursi roda.", wanted: "Fisioterapi.", residential: true, basis: "public task", basisWhy: "Rencana." },
  }),
);
await take(destination, id, "accept", {});
await take(sender, id, "depart", { form: { handedBy: "Budi" } });
await waitFor(destination, id, (handoff) => handoff.stage === "departed" && handoff.packet === "here");
await take(destination, id, "receive", {
  form: { time: "10.00", place: "Surakarta", handedBy: "Budi", receivedBy: "Sari", condition: "Lelah.", belongings: "Satu tas." },
});
const received = await waitFor(destination, id, (handoff) => handoff.stage === "received");
console.log(received.case);

// @ts-expect-error An act is one of the listed values.
export const unknownAct: Act = "teleport";
// A later release may add values to these three.
export const later: Partial<Handoff> = { stage: "later", packet: "later", actions: ["later"] };
