"""Operations: web server, worker, backups, health checks and `boucle doctor`."""
