package staffapi_test

import "serasi/node/domain"

// mistakeCalls is the part of TestEveryCall about mistaken endings. It leaves the case open.
func mistakeCalls(w *world, do doer, at string) {
	w.t.Helper()
	version := w.do("budi", "GET", at, "").Header().Get("ETag")
	w.do("budi", "POST", at+"/registration/take-back", `{"why":"ganda"}`, ifMatch(version)).want(403)
	for _, step := range []struct{ who, path, body, reason string }{
		{"head", "/registration/take-back", `{"why":"ganda"}`, "salah input"},
		{"budi", "/closure/reason", `{"reason":"reunifikasi"}`, "reunifikasi"},
		{"budi", "/closure/take-back", `{}`, ""},
	} {
		var c domain.Case
		answer := do(w, step.who, "POST", at+step.path, step.body, 200, ifMatch(version))
		answer.into(&c)
		version = answer.Header().Get("ETag")
		if c.Reason != step.reason {
			w.t.Errorf("after %s the reason is %q", step.path, c.Reason)
		}
	}
}
