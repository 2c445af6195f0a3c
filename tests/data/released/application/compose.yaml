services:
  web:
    image: python:3
    command: python3 -m http.server 8000
    ports: ["8000:8000"]
