package nodetest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"time"

	"serasi/node/client"
	"serasi/node/tests/nodetest/wait"
)

// A Problem is a refusal by the REST API.
type Problem = client.Problem

// As returns the typed client of one account of the balai, or of nobody for "". Like
// most programs it sends no Idempotency-Key, unless the test calls WithKey.
func (b *Balai) As(login string) *client.Client {
	c := &client.Client{URL: b.URL(), HTTP: &http.Client{Transport: whileAlive{balai: b}}}
	if login != "" {
		token, _ := b.tokens.Load(login)
		c.Token = fmt.Sprint(token)
	}
	return c.WithKey(client.NoKey)
}

// whileAlive is a transport that loses the answers of a killed node, even those that are
// already on their way.
type whileAlive struct {
	balai      *Balai
	isReviewer bool // its calls belong to reviewRevert
}

func (w whileAlive) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := w.send(req)
	isTokenRefused := err == nil && resp.StatusCode == http.StatusUnauthorized && req.Header.Get("Authorization") != ""
	if !isTokenRefused || !w.balai.reviewsRevert.Load() || w.isReviewer {
		return resp, err
	}
	if err := w.balai.reviewRevert(); err != nil {
		return nil, err
	}
	return w.send(req)
}

// send writes nothing twice: a node that asks to be opened again first answers the requests that it has begun.
func (w whileAlive) send(req *http.Request) (resp *http.Response, err error) {
	life := w.balai.life.Load()
	if life == nil {
		return nil, errors.New("the node never ran")
	}
	err = life.repeatAfterReopening(req.Context(), func() (err error) {
		resp, err = w.sendOnce(life, req) //nolint:bodyclose // the caller of RoundTrip closes it
		return err
	})
	return resp, err
}

func (w whileAlive) sendOnce(life *life, req *http.Request) (_ *http.Response, err error) {
	ctx, cancel := context.WithTimeout(life.ctx, wait.Stretch(time.Minute))
	defer cancel()
	defer context.AfterFunc(req.Context(), cancel)()
	req = req.WithContext(ctx)
	if req.GetBody != nil { // an earlier try may have read the body
		if req.Body, err = req.GetBody(); err != nil {
			return nil, err
		}
	}
	resp, err := w.balai.http.Do(req)
	if err != nil {
		return nil, err
	}
	answer, err := client.ReadAll(resp.Body, nil)
	if err = errors.Join(err, ctx.Err()); err != nil {
		return nil, err
	}
	resp.Body = io.NopCloser(bytes.NewReader(answer))
	return resp, nil
}

// background is the context of the helpers' calls. That of the test would not do: it ends
// before the cleanups, which still make calls.
var background = context.Background()

// Do makes a call without types, for input that the types of As cannot express. The path
// starts below /api/v1.
func (b *Balai) Do(login, method, path string, in, out any) error {
	r := client.Request{Method: method, Path: client.Prefix + path, Body: in}
	if edit, ok := in.(At); ok {
		_, r.IfMatch = edit.header()
	}
	return b.As(login).Do(background, r, out)
}

// Must is Do for a call that has to succeed.
func (b *Balai) Must(login, method, path string, in, out any) {
	b.c.T.Helper()
	if err := b.Do(login, method, path, in, out); err != nil {
		b.c.T.Fatalf("%s: %s %s: %v", b.Code, method, path, err)
	}
}

// require ends the test if a call failed.
func (b *Balai) require(what string, err error) {
	b.c.T.Helper()
	if err != nil {
		b.c.T.Fatalf("%s: %s: %v", b.Code, what, err)
	}
}

// convert returns an answer of the client in the node's own type, whose constants and
// methods the tests use.
func convert[T any](answer any, err error) (out T, _ error) {
	if err != nil {
		return out, err
	}
	text, err := json.Marshal(answer)
	if err == nil {
		err = json.Unmarshal(text, &out)
	}
	return out, err
}

// merge lays request bodies over each other. Of a type of package client the fields that
// are set count; a map can also empty a field, or give it a value of the wrong kind.
func (b *Balai) merge(bodies ...any) map[string]any {
	b.c.T.Helper()
	all := map[string]any{}
	for _, body := range bodies {
		fields, isMap := body.(map[string]any)
		if !isMap {
			var err error
			fields, err = convert[map[string]any](body, nil)
			b.require("write a request", err)
			maps.DeleteFunc(fields, func(_ string, v any) bool { return v == "" })
		}
		maps.Copy(all, fields)
	}
	return all
}

// wholeList reads all pages of a list.
func wholeList[T, Item any](b *Balai, fetch func(cursor string) (client.Page[Item], error)) (all []T) {
	b.c.T.Helper()
	for item, err := range client.All(fetch) {
		one, err := convert[T](item, err)
		b.require("read a list", err)
		all = append(all, one)
	}
	return all
}
