// A Raft node that takes part in leader elections.
package main

import (
	"context"
	"errors"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// shutdownGrace is how long requests get to finish. The node must be gone in 2 s.
const shutdownGrace = time.Second

func main() {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM, syscall.SIGINT)

	node, err := newNode(readConfig())
	if err != nil {
		log.Fatalf("loading the state: %v", err)
	}
	go node.runTimers()

	server := &http.Server{Addr: node.addr, Handler: node}
	go func() {
		if err := server.ListenAndServe(); !errors.Is(err, http.ErrServerClosed) {
			log.Fatal(err)
		}
	}()

	<-stop
	ctx, cancel := context.WithTimeout(context.Background(), shutdownGrace)
	defer cancel()
	server.Shutdown(ctx) // Exit even if time runs out: all promises are on disk.
}
