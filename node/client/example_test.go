package client_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	"serasi/node/client"
)

// Open a case, and then edit the version that was seen.
func Example() {
	ctx := context.Background()
	c := &client.Client{URL: os.Getenv("SERASI_URL"), Token: os.Getenv("SERASI_TOKEN"), Language: "en"}

	// With a key, a second run of this program opens no second case.
	opened, err := c.WithKey("outreach-row-17").OpenCase(ctx, client.IntakeInput{
		Urgency: "normal",
		Basis:   "public task",
		Claims:  []client.ClaimInput{{Kind: "name", Value: "Sulastri"}},
	})
	if err != nil {
		log.Fatal(err)
	}

	_, err = c.EditCase(ctx, opened.Case.ID, opened.Case.Version, client.Patch{Need: new("kursi roda")})
	if p, ok := errors.AsType[*client.Problem](err); ok && p.Current != nil {
		fmt.Println("somebody else changed the case first")
	} else if err != nil {
		log.Fatal(err)
	}
}

func ExampleAll() {
	c := &client.Client{URL: os.Getenv("SERASI_URL"), Token: os.Getenv("SERASI_TOKEN")}
	for h, err := range client.All(func(cursor string) (client.Page[client.Handoff], error) {
		return c.ListHandoffs(context.Background(), client.ListHandoffsQuery{Box: "in", Late: true, Cursor: cursor})
	}) {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(h.ID, h.From, h.Deadline)
	}
}
